package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;

/**
 * The options of a get request: a minimum or exact resourceVersion, or empty for any.
 *
 * <p>Supporting {@code resourceVersionMatch} on a get is a Davit extension. It has the same meaning as on a list.
 *
 * <p>The extension lets {@code davit history} read an object's previous state without an endpoint of its own. The
 * OpenAPI documents omit it, because they are compared with those of Kubernetes.
 */
public record GetOptions(String resourceVersion, String resourceVersionMatch) {

    /** Reads and validates the options of a request. Conflicting options are a bad request with one cause per error. */
    public static GetOptions parse(Query query) {
        if (query.booleanValue("export")) {
            throw ApiException.badRequest("the export parameter, deprecated since v1.14, is no longer supported");
        }
        GetOptions options =
                new GetOptions(query.firstValue("resourceVersion"), query.firstValue("resourceVersionMatch"));
        FieldErrors errors = new FieldErrors();
        ResourceVersionMatch.check(options.resourceVersionMatch, options.resourceVersion, false, errors);
        if (!errors.isEmpty()) {
            ApiException invalid =
                    ApiException.invalid(OptionsValidation.META_API_GROUP, "GetOptions", "", errors.causes());
            throw new ApiException(Reason.BAD_REQUEST, invalid.message(), Details.NONE.withCauses(errors.causes()));
        }
        return options;
    }

    /** Returns whether the exact version is requested, rather than one that is at least as new. */
    public boolean isExactMatch() {
        return resourceVersionMatch.equals(ResourceVersionMatch.EXACT);
    }

    /** Returns the resourceVersion as a number, or 0 if it is unset. */
    public long revision() {
        String problem = resourceVersion.isEmpty() ? "" : GoNumberParser.validateUnsigned(resourceVersion);
        if (!problem.isEmpty()) {
            throw ApiException.badRequest("invalid resource version: resourceVersion: Invalid value: "
                    + Json.quote(resourceVersion) + ": " + problem);
        }
        return GoNumberParser.parseClamped(resourceVersion);
    }
}
