package io.davit.apiserver.negotiation;

import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The media types of requests and of paths. */
public final class MediaTypes {

    /** Empty details, serialized as {@code details: {}} like in the errors of upstream's router. */
    public static final Details EMPTY_DETAILS = Details.of("", "", "");

    /** The response types of built-in objects and discovery. */
    public static final List<String> OBJECT_MEDIA_TYPES =
            Arrays.stream(Encoding.values()).map(Encoding::mediaType).toList();

    /** The response types of built-in collections. */
    public static final List<String> COLLECTION_MEDIA_TYPES;

    /** The request body types of custom resources. */
    public static final List<String> CUSTOM_RESOURCE_BODY_TYPES = OBJECT_MEDIA_TYPES.subList(0, 2);

    /** The body of a server-side apply. */
    public static final String APPLY_PATCH = "application/apply-patch+yaml";

    /** The patch types of built-in resources. */
    public static final List<String> PATCH_TYPES = List.of(
            "application/json-patch+json",
            "application/merge-patch+json",
            "application/strategic-merge-patch+json",
            APPLY_PATCH);

    static final String OBJECT_MEDIA_TYPES_CSV = String.join(", ", OBJECT_MEDIA_TYPES);

    static {
        List<String> types = new ArrayList<>(OBJECT_MEDIA_TYPES);
        types.add("application/json;stream=watch");
        types.add("application/vnd.kubernetes.protobuf;stream=watch");
        COLLECTION_MEDIA_TYPES = List.copyOf(types);
    }

    private MediaTypes() {}

    /**
     * Returns the encoding of a request body, by default JSON. Parameters are ignored but must be well-formed. An
     * unsupported type is a 415.
     */
    public static Encoding bodyEncoding(String contentType) {
        if (contentType.isEmpty()) {
            return Encoding.JSON;
        }
        String type = withoutParameters(contentType);
        for (Encoding encoding : Encoding.values()) {
            if (encoding.mediaType().equals(type)) {
                return encoding;
            }
        }
        throw unsupportedMediaType(OBJECT_MEDIA_TYPES);
    }

    /** Rejects an unknown patch type for a built-in resource, as upstream's router does. */
    public static void requireSupportedPatchType(String contentType) {
        int semicolon = contentType.indexOf(';');
        String type = (semicolon < 0 ? contentType : contentType.substring(0, semicolon)).strip();
        if (!PATCH_TYPES.contains(type)) {
            throw genericUnsupportedMediaType();
        }
    }

    /** Returns a 415 error that lists the accepted types. */
    public static ApiException unsupportedMediaType(List<String> accepted) {
        return new ApiException(
                Reason.UNSUPPORTED_MEDIA_TYPE,
                "the body of the request was in an unknown format - accepted media types include: "
                        + String.join(", ", accepted));
    }

    /** Returns the short 415 error of upstream's router. */
    public static ApiException genericUnsupportedMediaType() {
        return new ApiException(
                Reason.UNSUPPORTED_MEDIA_TYPE,
                Reason.UNSUPPORTED_MEDIA_TYPE.code(),
                "415: Unsupported Media Type",
                EMPTY_DETAILS);
    }

    /** The type without its parameters, in lower case; empty when the header is malformed. */
    private static String withoutParameters(String contentType) {
        String[] parts = contentType.split(";", -1);
        Set<String> names = new HashSet<>();
        for (String parameter : Arrays.asList(parts).subList(1, parts.length)) {
            int equals = parameter.indexOf('=');
            String name =
                    equals < 0 ? "" : parameter.substring(0, equals).strip().toLowerCase(Locale.ROOT);
            if (!parameter.isBlank() && (name.isEmpty() || !names.add(name))) {
                return "";
            }
        }
        return parts[0].strip().toLowerCase(Locale.ROOT);
    }
}
