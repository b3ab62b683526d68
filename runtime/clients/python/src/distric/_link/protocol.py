"""The messages of workers.proto.

Code that protoc generates demands a certain version of protobuf. These classes are built from the
descriptor, in a pool of their own, and so work with the version that the application has.
"""

from importlib import resources

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

_files = descriptor_pb2.FileDescriptorSet.FromString(
    resources.files(__package__).joinpath("workers.binpb").read_bytes()
)
_pool = descriptor_pool.DescriptorPool()
DESCRIPTOR = _pool.AddSerializedFile(_files.file[0].SerializeToString())
for _name, _message in DESCRIPTOR.message_types_by_name.items():
    globals()[_name] = message_factory.GetMessageClass(_message)
