package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.MediaTypes;
import io.davit.apiserver.request.DeleteOptions;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.codec.YamlBody;
import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.WriteOptions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the media type and options of write requests. */
final class WriteRequests {

    private static final KindCodec DELETE_OPTIONS_CODEC =
            Objects.requireNonNull(KindCodec.forKind(new GroupVersionKind("", "v1", "DeleteOptions")));

    private static final int MAX_FIELD_MANAGER_LENGTH = 128;

    private WriteRequests() {}

    /** The media type of the body, without parameters. */
    static String mediaType(ApiRequest request) {
        String header = request.header("Content-Type");
        int semicolon = header.indexOf(';');
        return (semicolon < 0 ? header : header.substring(0, semicolon)).strip();
    }

    /** Returns whether the body is JSON or a JSON-based patch. JSON is the default without a content type. */
    static boolean isJson(ApiRequest request) {
        String type = mediaType(request).toLowerCase(Locale.ROOT);
        return type.isEmpty() || type.endsWith("json");
    }

    static Body toBody(ApiRequest request, ResourceTarget target, byte[] bytes) {
        return new Body(bytes, bodyFormat(request, target.servedVersion()));
    }

    /** Returns the body's format. Custom resources do not support protobuf. */
    static Body.Format bodyFormat(ApiRequest request, ServedVersion servedVersion) {
        Encoding encoding = MediaTypes.bodyEncoding(request.header("Content-Type"));
        return switch (encoding) {
            case JSON -> Body.Format.JSON;
            case YAML -> Body.Format.YAML;
            case PROTOBUF -> {
                if (servedVersion.definition().isCustomResource()) {
                    throw MediaTypes.unsupportedMediaType(MediaTypes.CUSTOM_RESOURCE_BODY_TYPES);
                }
                yield Body.Format.PROTOBUF;
            }
        };
    }

    /** Reads the options from the body in any encoding, or from the query if there is no body. */
    static DeleteOptions parseDeleteOptions(ApiRequest request, byte[] bytes) {
        if (bytes.length == 0) {
            return DeleteOptions.parse(request.query());
        }
        JsonNode options = switch (MediaTypes.bodyEncoding(request.header("Content-Type"))) {
            case JSON -> JsonDocument.read(bytes).root();
            case YAML -> parseYaml(bytes);
            case PROTOBUF -> Protobuf.decode(bytes, DELETE_OPTIONS_CODEC).object();
        };
        if (options.isNull()) {
            return DeleteOptions.parse(Json.object());
        }
        if (!(options instanceof ObjectNode object)) {
            throw ApiException.badRequest("couldn't get version/kind; DeleteOptions must be an object");
        }
        return DeleteOptions.parse(object);
    }

    private static JsonNode parseYaml(byte[] bytes) {
        try {
            return YamlBody.read(bytes).root();
        } catch (YamlBody.InvalidYamlException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    static WriteOptions toWriteOptions(
            ApiRequest request, boolean dryRun, FieldValidation validation, String fieldManager) {
        return new WriteOptions(
                dryRun,
                validation,
                fieldManager.isEmpty() ? managerFromUserAgent(request) : fieldManager,
                request.caller(),
                rawOptions(request),
                request.warnings()::add,
                request.auditContext()::annotate,
                request.deadline());
    }

    /** Returns the options as sent, for admission policies. */
    private static ObjectNode rawOptions(ApiRequest request) {
        ObjectNode options = Json.object();
        List<String> dryRun = request.query().allValues("dryRun");
        if (!dryRun.isEmpty()) {
            ArrayNode list = options.putArray("dryRun");
            dryRun.forEach(list::add);
        }
        for (String parameter : List.of("fieldManager", "fieldValidation")) {
            String value = request.query().firstValue(parameter);
            if (!value.isEmpty()) {
                options.put(parameter, value);
            }
        }
        return options;
    }

    /** Returns the default field manager: the user agent without its version. */
    private static String managerFromUserAgent(ApiRequest request) {
        String agent = request.header("User-Agent");
        int slash = agent.indexOf('/');
        String name = slash < 0 ? agent : agent.substring(0, slash);
        return name.isEmpty() ? "unknown" : name.substring(0, Math.min(name.length(), MAX_FIELD_MANAGER_LENGTH));
    }
}
