"""Pictures are turned upright, lose their metadata, and get a thumbnail. Only large ones are scaled down."""

import random
import struct
import zlib
from io import BytesIO
from typing import Any

import pytest
from PIL import ExifTags, Image, ImageChops, PngImagePlugin

from adapters.uploads.pictures import MAX_STORED_BYTES, MAX_THUMBNAIL_BYTES, RewrittenPicture, rewrite_picture
from adapters.uploads.recognition import recognise
from bot.domain.expecting import expect
from bot.domain.files import FileProblem
from bot.ports.files import FileNotKept
from tests.rigs.sample_files import CAMERA, encode_picture, make_jpeg, make_png

RED = (255, 0, 0)
BLUE = (0, 0, 255)


def store(content: bytes) -> RewrittenPicture:
    picture = rewrite_picture(BytesIO(content), recognise("", BytesIO(content)))
    for copy in filter(None, (picture.whole, picture.thumbnail)):
        assert recognise("", BytesIO(copy.content)) is copy.kind
    return picture


def rewrite(content: bytes) -> bytes:
    return store(content).whole.content


def open_thumbnail(content: bytes) -> Image.Image:
    return Image.open(BytesIO(expect(store(content).thumbnail).content))


def open_rewritten(content: bytes) -> Image.Image:
    return Image.open(BytesIO(rewrite(content)))


def find_problem(content: bytes) -> FileProblem:
    with pytest.raises(FileNotKept) as refused:
        rewrite(content)
    return refused.value.problem


def read_colour(picture: Image.Image, x: int = 5, y: int = 5) -> Any:
    return pytest.approx(picture.convert("RGB").getpixel((x, y)), abs=8)


def claim_jpeg_size(content: bytes, width: int, height: int) -> bytes:
    start = max(content.find(b"\xff\xc0"), content.find(b"\xff\xc2")) + 5
    return content[:start] + struct.pack(">HH", height, width) + content[start + 4 :]


def claim_png_size(content: bytes, width: int, height: int) -> bytes:
    header = b"IHDR" + struct.pack(">II", width, height) + content[24:29]
    return content[:12] + header + struct.pack(">I", zlib.crc32(header)) + content[33:]


def test_a_photo_and_its_thumbnail_are_upright() -> None:
    photo = make_jpeg(4000, 3000)

    for picture, size in ((open_rewritten(photo), (1500, 2000)), (open_thumbnail(photo), (768, 1024))):
        assert (picture.format, picture.size) == ("JPEG", size)
        assert (read_colour(picture, picture.width - 8, 5), read_colour(picture, 5, 5)) == (RED, BLUE)


@pytest.mark.parametrize("file_format", ["JPEG", "PNG"])
@pytest.mark.parametrize("size", [(3000, 2000), (1170, 5100)])
def test_a_picture_of_up_to_six_megapixels_stays_whole(size: tuple[int, int], file_format: str) -> None:
    picture = store(encode_picture(Image.new("L", size), file_format))

    assert (Image.open(BytesIO(picture.whole.content)).size, picture.is_scaled_down) == (size, False)


@pytest.mark.parametrize(
    ("size", "file_format"),
    [
        *(((3001, 2000), name) for name in ("JPEG", "PNG")),
        *(((3999, 2000), name) for name in ("JPEG", "PNG")),
        *(((4000, 2000), name) for name in ("JPEG", "PNG")),
        ((1170, 9000), "PNG"),
        ((65_000, 100), "PNG"),
        ((6000, 5000), "JPEG"),
        ((8160, 6120), "JPEG"),
    ],
)
def test_a_larger_picture_is_scaled_by_its_area(size: tuple[int, int], file_format: str) -> None:
    picture = store(encode_picture(Image.new("L", size), file_format))

    width, height = Image.open(BytesIO(picture.whole.content)).size
    assert picture.is_scaled_down
    assert 2_000_000 <= width * height <= 6_000_000
    assert width / height == pytest.approx(size[0] / size[1], rel=0.02)


def test_a_whole_screenshot_keeps_every_pixel() -> None:
    screenshot = Image.effect_noise((300, 700), 60).convert("RGB")

    assert open_rewritten(encode_picture(screenshot, "PNG")).tobytes() == screenshot.tobytes()


def test_a_scaled_picture_has_no_seams() -> None:
    picture = Image.effect_noise((100, 400), 60).resize((1300, 5200)).convert("RGB")

    scaled = open_rewritten(encode_picture(picture, "PNG", compress_level=1))

    difference = ImageChops.difference(scaled, picture.resize(scaled.size, Image.Resampling.LANCZOS))
    assert scaled.format == "PNG"
    assert not any(difference.convert("L").histogram()[3:]), "more than rounding explains"


def test_a_small_picture_is_its_own_thumbnail() -> None:
    assert store(make_png(1024, 1024)).thumbnail is None


@pytest.mark.parametrize("file_format", ["JPEG", "PNG", "WEBP"])
def test_a_picture_loses_its_metadata(file_format: str) -> None:
    photo = Image.open(BytesIO(make_jpeg(60, 40)))
    texts = PngImagePlugin.PngInfo()
    texts.add_text("Author", CAMERA)
    metadata = {"exif": photo.getexif(), "xmp": CAMERA.encode(), "icc_profile": CAMERA.encode()}
    content = encode_picture(photo, file_format, pnginfo=texts, **metadata) + CAMERA.encode()

    picture = open_rewritten(content)

    assert picture.size == (40, 60)
    assert CAMERA.encode() not in rewrite(content)
    assert not picture.getexif().get_ifd(ExifTags.IFD.GPSInfo)
    assert [name for name in picture.info if not name.startswith("jfif")] == []


@pytest.mark.parametrize("exif", [b"Exif\0\0nonsense", b"Exif\0\0II*\0\xff\xff\0\0"])
@pytest.mark.parametrize("file_format", ["JPEG", "PNG"])
@pytest.mark.filterwarnings("ignore:Corrupt EXIF")
def test_broken_metadata_does_not_spoil_a_picture(file_format: str, exif: bytes) -> None:
    assert open_rewritten(encode_picture(Image.new("RGB", (30, 20)), file_format, exif=exif)).size == (30, 20)


@pytest.mark.parametrize(("size", "shrunk"), [((2500, 1667), (1024, 683)), ((5000, 2), (1024, 1))])
def test_a_screenshot_stays_a_png_and_keeps_its_shape(size: tuple[int, int], shrunk: tuple[int, int]) -> None:
    picture = open_thumbnail(make_png(*size, "red"))

    assert open_rewritten(make_png(*size, "red")).format == "PNG"
    assert (picture.format, picture.size) == ("PNG", shrunk)
    assert picture.getcolors() == [(shrunk[0] * shrunk[1], RED)]


@pytest.mark.parametrize(
    ("mode", "file_format"), [("RGBA", "PNG"), ("LA", "PNG"), ("P", "PNG"), ("RGBA", "WEBP")]
)
def test_a_transparent_picture_stays_transparent(mode: str, file_format: str) -> None:
    logo = Image.new("RGBA", (40, 40))
    logo.paste("black", (20, 20, 40, 40))

    picture = open_rewritten(encode_picture(logo.convert(mode), file_format))

    assert (picture.getpixel((0, 0))[3], picture.getpixel((30, 30))[3]) == (0, 255)


def test_a_thumbnail_that_is_too_large_for_teams_becomes_a_jpeg_on_white() -> None:
    noise = Image.frombytes("RGB", (1024, 1024), random.Random(1).randbytes(3 * 1024 * 1024)).convert("RGBA")
    noise.paste((0, 0, 0, 0), (0, 0, 32, 32))

    content = expect(store(encode_picture(noise, "PNG", compress_level=1)).thumbnail).content

    picture = Image.open(BytesIO(content))
    assert (picture.format, read_colour(picture)) == ("JPEG", (255, 255, 255))
    assert len(content) <= MAX_THUMBNAIL_BYTES


def test_a_photo_that_was_saved_as_a_png_becomes_a_jpeg() -> None:
    noise = Image.frombytes("RGB", (1300, 1300), random.Random(1).randbytes(3 * 1300 * 1300))

    content = rewrite(encode_picture(noise, "PNG", compress_level=1))

    assert (Image.open(BytesIO(content)).format, len(content) <= MAX_STORED_BYTES) == ("JPEG", True)


def test_colours_for_printing_and_16_bits_keep_their_look() -> None:
    printed = encode_picture(Image.new("CMYK", (20, 20), (0, 255, 255, 0)), "JPEG")
    scanned = encode_picture(Image.new("I;16", (20, 20), 0x8080), "PNG")

    assert read_colour(open_rewritten(printed)) == RED
    assert read_colour(open_rewritten(scanned)) == (128, 128, 128)


@pytest.mark.parametrize("file_format", ["PNG", "WEBP", "MPO"])
def test_only_the_first_of_several_frames_stays(file_format: str) -> None:
    first, second = (Image.new("RGB", (20, 20), colour) for colour in (RED, BLUE))

    picture = open_rewritten(encode_picture(first, file_format, save_all=True, append_images=[second]))

    assert (getattr(picture, "n_frames", 1), read_colour(picture)) == (1, RED)


def test_a_photo_with_a_hundred_million_pixels_is_accepted() -> None:
    content = claim_jpeg_size(encode_picture(Image.new("RGB", (16, 16)), "JPEG"), 12_000, 9000)

    assert open_thumbnail(content).size == (1024, 768)


def test_a_picture_that_would_fill_the_memory_is_refused() -> None:
    small = Image.new("RGB", (16, 16))
    plain = encode_picture(small, "JPEG")
    scan = plain.index(b"\xff\xda")
    one_component = plain[:scan] + b"\xff\xda\0\x08\x01\x01\0\0\x3f\0" + plain[scan + 14 :]
    animation = encode_picture(small, "PNG", save_all=True, append_images=[Image.new("RGB", (16, 16), RED)])
    pictures = (
        claim_png_size(make_png(), 4100, 4000),
        claim_png_size(make_png(), 50_000, 50_000),
        claim_png_size(make_png(), 1, 1_000_000),
        claim_png_size(animation, 3000, 3000),
        claim_jpeg_size(plain, 20_000, 20_000),
        claim_jpeg_size(one_component, 8000, 6000),
        claim_jpeg_size(encode_picture(small, "JPEG", progressive=True), 8000, 6000),
        encode_picture(Image.new("RGB", (2600, 2000)), "WEBP", method=0),
    )

    assert [find_problem(picture) for picture in pictures] == [FileProblem.TOO_MANY_PIXELS] * len(pictures)


def test_a_large_lossless_jpeg_is_refused_because_it_cannot_be_decoded_at_a_smaller_scale() -> None:
    plain = claim_jpeg_size(encode_picture(Image.new("RGB", (16, 16)), "JPEG"), 12_000, 9000)
    lossless = plain.replace(b"\xff\xc0", b"\xff\xc3", 1)  # the marker that starts the frame

    assert find_problem(lossless) is FileProblem.TOO_MANY_PIXELS


def test_a_damaged_picture_is_refused() -> None:
    progressive = encode_picture(Image.new("RGB", (16, 16)), "JPEG", progressive=True)
    last_scan = progressive[progressive.rindex(b"\xff\xda") : -2]
    endless = progressive[:-2] + last_scan * 2000 + progressive[-2:]
    pictures = (make_jpeg()[:5000], make_png()[:60], b"\xff\xd8\xff\0", b"RIFF\0\0\0\0WEBPVP8 ", endless)

    assert open_rewritten(progressive).size == (16, 16)
    assert {find_problem(picture) for picture in pictures} == {FileProblem.DAMAGED}
