"""The hashes of a tree as in RFC 6962."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence


def leaf_hash(entry: bytes) -> bytes:
    """The RFC 6962 hash of a leaf. The first byte distinguishes leaves from nodes."""
    return hashlib.sha256(b"\0" + entry).digest()


def node_hash(left: bytes, right: bytes) -> bytes:
    """The RFC 6962 hash of a node."""
    return hashlib.sha256(b"\1" + left + right).digest()


def extend_edge(edge: Sequence[bytes], size: int, leaf: bytes) -> list[bytes]:
    """The right edge of a tree of `size` leaves after adding `leaf`.

    The edge holds the roots of the complete subtrees, one for each binary digit 1 of the size. Adding a leaf
    is like adding 1: each carry joins it with a subtree.
    """
    node, subtrees = leaf, list(edge)
    while size & 1:
        node = node_hash(subtrees.pop(), node)
        size >>= 1
    return [*subtrees, node]


def root_hash(edge: Sequence[bytes]) -> bytes:
    """The root for a right edge. An empty tree has the hash of an empty text."""
    if not edge:
        return hashlib.sha256().digest()
    node = edge[-1]
    for subtree in reversed(edge[:-1]):
        node = node_hash(subtree, node)
    return node
