"""Reads the JSON of REST and of the genesis into the protocol's messages."""

from typing import Any

from google.protobuf import message_factory


def from_json(message: Any, fields: dict[str, Any]) -> Any:
    """Protobuf's own parser cannot read it: bytes are hexadecimal, a oneof is an
    object around its field, and an enum's `KEY_KIND_RSA_PSS` is spelt `RsaPss`."""
    values: dict[str, Any] = {}
    for name, value in fields.items():
        if value is None:
            continue
        if name in message.oneofs_by_name:
            [(name, value)] = value.items()
        field = message.fields_by_name.get(name)
        if field is None:
            continue  # The node is newer than this package.
        if isinstance(value, list):
            values[name] = [value_from_json(field, one) for one in value]
        else:
            values[name] = value_from_json(field, value)
    return message_factory.GetMessageClass(message)(**values)


def value_from_json(field: Any, value: Any) -> Any:
    if field.type == field.TYPE_MESSAGE:
        return from_json(field.message_type, value)
    if field.type == field.TYPE_BYTES:
        return bytes.fromhex(value)
    if field.type == field.TYPE_ENUM and isinstance(value, str):
        enum = field.enum_type
        numbers = {plain(one.name): one.number for one in enum.values}
        name = plain(value)
        return numbers[name if name in numbers else plain(enum.name) + name]
    return value


def plain(name: str) -> str:
    return name.replace("_", "").lower()
