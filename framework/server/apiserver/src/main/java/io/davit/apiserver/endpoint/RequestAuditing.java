package io.davit.apiserver.endpoint;

import io.davit.apiserver.audit.AuditBody;
import io.davit.apiserver.audit.RequestOrigin;
import io.davit.kinds.Subresource;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.codec.YamlBody;
import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.VersionCodec;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects audit information that is not in the request path. */
public final class RequestAuditing {

    private RequestAuditing() {}

    /** Returns the origin of a request, including the client addresses that proxies report. */
    public static RequestOrigin originOf(ApiRequest request) {
        List<String> addresses = new ArrayList<>();
        for (String each : (request.header("X-Forwarded-For") + "," + request.header("X-Real-Ip")).split(",", -1)) {
            String address = each.strip();
            boolean valid = NetUtil.isValidIpV4Address(address) || NetUtil.isValidIpV6Address(address);
            if (valid && !addresses.contains(address)) {
                addresses.add(address);
            }
        }
        InetSocketAddress remote = request.exchange().getRequest().getRemoteAddress();
        if (remote != null && remote.getAddress() != null) {
            String address = remote.getAddress().getHostAddress();
            if (!addresses.contains(address)) {
                addresses.add(address);
            }
        }
        return new RequestOrigin(
                request.header("Audit-ID"),
                request.header(ApiRequest.RAW_REQUEST_URI_HEADER),
                addresses,
                request.header("User-Agent"));
    }

    /** Records the body of a write, to be parsed when its audit event is written. */
    static void recordBody(ApiRequest request, ServedVersion servedVersion, byte[] body) {
        if (!request.auditContext().needsRequestBody() || body.length == 0) {
            return;
        }
        String type = WriteRequests.mediaType(request).toLowerCase(Locale.ROOT);
        KindCodec codec = type.equals(Protobuf.MEDIA_TYPE) ? codecFor(request, servedVersion) : null;
        if (request.auditContext().logsRequestObject()
                && (request.method().equals("POST") || request.method().equals("PUT"))) {
            Body requestBody = new Body(
                    body,
                    codec != null ? Body.Format.PROTOBUF : type.endsWith("yaml") ? Body.Format.YAML : Body.Format.JSON);
            Subresource subresource =
                    servedVersion.definition().subresource(request.info().subresource());
            request.auditContext()
                    .recordRequestBody(new AuditBody(
                            body.length, () -> decodeWithDefaults(servedVersion, subresource, requestBody)));
        } else {
            request.auditContext().recordRequestBody(new AuditBody(body.length, () -> decodeBody(type, codec, body)));
        }
    }

    /** Returns the object as kube-apiserver logs it: decoded and defaulted, but not yet changed by admission. */
    private static @Nullable JsonNode decodeWithDefaults(
            ServedVersion servedVersion, @Nullable Subresource subresource, Body requestBody) {
        try {
            Body body = requestBody.format() == Body.Format.JSON
                    ? new Body(Unicode.json(requestBody.bytes()), requestBody.format())
                    : requestBody;
            if (subresource != null
                    && !subresource.kind().equals(servedVersion.definition().kind())) {
                KindCodec codec = KindCodec.forKind(subresource.kind());
                return codec == null ? null : body.decode(codec).object();
            }
            VersionCodec codec = servedVersion.codec();
            ObjectNode object = codec.servedToWorking(codec.decode(body).object());
            servedVersion.strategy().setDefaults(object);
            return codec.workingToServed(object);
        } catch (ApiException unreadable) {
            // the response reports the error
            return null;
        }
    }

    private static @Nullable JsonNode decodeBody(String type, @Nullable KindCodec codec, byte[] body) {
        try {
            if (codec != null) {
                return Protobuf.decode(body, codec).object();
            }
            return type.endsWith("yaml") ? YamlBody.read(body).root() : Json.parse(body);
        } catch (ApiException | YamlBody.InvalidYamlException unreadable) {
            // the response reports the error
            return null;
        }
    }

    private static @Nullable KindCodec codecFor(ApiRequest request, ServedVersion servedVersion) {
        if (request.method().equals("DELETE")) {
            return KindCodec.forKind(new GroupVersionKind("", "v1", "DeleteOptions"));
        }
        Subresource subresource =
                servedVersion.definition().subresource(request.info().subresource());
        return KindCodec.forKind(
                subresource == null ? servedVersion.definition().kind() : subresource.kind());
    }
}
