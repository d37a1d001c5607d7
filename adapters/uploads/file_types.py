"""The types of files that Plenary stores, and their extensions."""

from dataclasses import dataclass

from bot.domain.files import PICTURE_EXTENSIONS, clean_file_name, split_extension

_OFFICE = "application/vnd.openxmlformats-officedocument"
_OPEN_DOCUMENT = "application/vnd.oasis.opendocument"


@dataclass(frozen=True, slots=True)
class FileType:
    media_type: str
    extensions: tuple[str, ...]
    """Without the dot. The first is the usual one."""


JPEG = FileType("image/jpeg", ("jpg", "jpeg"))
PNG = FileType("image/png", ("png",))
WEBP = FileType("image/webp", ("webp",))
PDF = FileType("application/pdf", ("pdf",))
DOCX = FileType(f"{_OFFICE}.wordprocessingml.document", ("docx",))
XLSX = FileType(f"{_OFFICE}.spreadsheetml.sheet", ("xlsx",))
PPTX = FileType(f"{_OFFICE}.presentationml.presentation", ("pptx",))
DOC = FileType("application/msword", ("doc",))
XLS = FileType("application/vnd.ms-excel", ("xls",))
PPT = FileType("application/vnd.ms-powerpoint", ("ppt",))
ODT = FileType(f"{_OPEN_DOCUMENT}.text", ("odt",))
ODS = FileType(f"{_OPEN_DOCUMENT}.spreadsheet", ("ods",))
ODP = FileType(f"{_OPEN_DOCUMENT}.presentation", ("odp",))
CSV = FileType("text/csv", ("csv", "tsv"))
TEXT = FileType("text/plain", ("txt", "md", "log"))

PICTURES = (JPEG, PNG, WEBP)
_DOCUMENTS = (PDF, DOCX, XLSX, PPTX, DOC, XLS, PPT, ODT, ODS, ODP, CSV, TEXT)

_ACCEPTED_EXTENSIONS = frozenset(ending for kind in (*PICTURES, *_DOCUMENTS) for ending in kind.extensions)
MACRO_EXTENSIONS = frozenset({"docm", "dotm", "potm", "ppsm", "pptm", "xlam", "xlsb", "xlsm", "xltm"})
_REFUSED_EXTENSIONS = MACRO_EXTENSIONS | {
    "7z", "apk", "bat", "cmd", "dll", "dmg", "exe", "gz", "hta", "htm", "html", "iso", "jar", "js", "lnk",
    "mht", "mp3", "msi", "ps1", "rar", "rtf", "scr", "sh", "svg", "tar", "vbs", "xhtml", "xml", "zip",
}  # fmt: skip
_KNOWN_EXTENSIONS = PICTURE_EXTENSIONS | _ACCEPTED_EXTENSIONS | _REFUSED_EXTENSIONS


def has_accepted_extension(name: str) -> bool:
    return split_extension(name)[1] in _ACCEPTED_EXTENSIONS


def has_refused_extension(name: str) -> bool:
    return split_extension(name)[1] in _REFUSED_EXTENSIONS


def is_mislabelled(name: str, kind: FileType) -> bool:
    """Whether the name has a known extension that belongs to another type than `kind`.

    Any picture extension fits any picture, because apps often give pictures the wrong one.
    """
    _, extension = split_extension(name)
    allowed_extensions = PICTURE_EXTENSIONS if kind in PICTURES else kind.extensions
    return extension in _KNOWN_EXTENSIONS and extension not in allowed_extensions


def correct_extension(name: str, kind: FileType) -> str:
    """Returns the name with an extension of this type.

    A wrong picture extension is replaced. Any other ending stays, so “Budget v1.2” becomes “Budget v1.2.pdf”.
    """
    stem, extension = split_extension(name)
    if extension in kind.extensions:
        return name
    base_name = stem if extension in PICTURE_EXTENSIONS else name
    default_name = "image" if kind in PICTURES else "file"
    return clean_file_name(f"{base_name or default_name}.{kind.extensions[0]}")
