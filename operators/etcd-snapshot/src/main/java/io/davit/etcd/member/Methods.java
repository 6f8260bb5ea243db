package io.davit.etcd.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Methods of etcd's API, with messages as they are on the wire. */
final class Methods {

    private Methods() {}

    static MethodDescriptor<ByteString, ByteString> of(String service, String name, MethodType type) {
        return MethodDescriptor.<ByteString, ByteString>newBuilder()
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name))
                .setRequestMarshaller(Wire.BYTES)
                .setResponseMarshaller(Wire.BYTES)
                .build();
    }

    private enum Wire implements MethodDescriptor.Marshaller<ByteString> {
        BYTES;

        @Override
        public InputStream stream(ByteString value) {
            return value.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            try {
                return UnsafeByteOperations.unsafeWrap(stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
