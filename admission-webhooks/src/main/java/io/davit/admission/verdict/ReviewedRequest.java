package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.cel.Authorizer;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The {@code request} of an AdmissionReview, as policies see it. Objects from files, scans and audit logs are evaluated
 * as such requests too.
 *
 * <p>Its objects are available in only one version. If the API server converted them, that version is the request's
 * only equivalent.
 */
public final class ReviewedRequest implements PolicyRequest {

    private static final String DEFAULT_USER = "system:serviceaccount:default:default";

    private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(10);

    private final long receivedAtNanos = System.nanoTime();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final ObjectNode request;
    private final MatchedVersion requestVersion;
    private final MatchedVersion objectVersion;
    private final String operation;
    private final String subresource;
    private final String name;
    private final String namespace;
    private final Function<String, ObjectNode> namespaceLookup;
    private final Function<ObjectNode, Authorizer> authorizerFactory;
    private @Nullable ObjectNode object;
    private @Nullable ObjectNode namespaceObject;
    private @Nullable Map<String, String> namespaceLabels;
    private @Nullable Authorizer authorizer;
    private WorkloadOwnerResolver ownerResolver = WorkloadOwnerResolver.NONE;
    private @Nullable List<WorkloadOwnerResolver.Owner> owners;
    private @Nullable PolicyRequest parentRequest;
    private boolean namespaceKnown = true;

    /**
     * @param namespaceLookup looks up a namespace by name
     * @param authorizerFactory returns the authorizer for a {@code userInfo}
     */
    public ReviewedRequest(
            ObjectNode request,
            Function<String, ObjectNode> namespaceLookup,
            Function<ObjectNode, Authorizer> authorizerFactory) {
        this.request = request;
        this.objectVersion = parseVersion(request.path("resource"), request.path("kind"));
        this.requestVersion = request.hasNonNull("requestResource")
                ? parseVersion(request.path("requestResource"), request.path("requestKind"))
                : objectVersion;
        this.operation = stringField(request, "operation");
        this.subresource = stringField(request, "subResource");
        this.name = stringField(request, "name");
        this.namespace = stringField(request, "namespace");
        this.namespaceLookup = namespaceLookup;
        this.authorizerFactory = authorizerFactory;
        this.object = request.get("object") instanceof ObjectNode existing ? existing : null;
    }

    /**
     * Returns a create request for an object from a cluster or a file, by a user without permissions.
     *
     * @param object the object with its defaults
     */
    public static ReviewedRequest forCreate(
            GroupVersionResource resource, ObjectNode object, Function<String, ObjectNode> namespaces) {
        ObjectNode request =
                identifyingFields(resource, object).put("operation", "CREATE").put("dryRun", true);
        request.set("object", object);
        request.putObject("options").put("apiVersion", "meta.k8s.io/v1").put("kind", "CreateOptions");
        request.putObject("userInfo")
                .put(
                        "username",
                        SystemObjects.isUnmodifiedByUsers(object) ? SystemObjects.API_SERVER_USER : DEFAULT_USER)
                .putArray("groups")
                .add(SystemObjects.isMirrorPod(object) ? SystemObjects.NODES_GROUP : "system:serviceaccounts")
                .add("system:authenticated");
        return new ReviewedRequest(request, namespaces, any -> new DenyAllAuthorizer());
    }

    /** Returns the request fields that identify an object. */
    public static ObjectNode identifyingFields(GroupVersionResource resource, ObjectNode object) {
        GroupVersionKind kind = Manifest.kindOf(object);
        Meta meta = Meta.of(object);
        ObjectNode request = Json.object()
                .put("name", meta.name())
                .put("namespace", isNamespace(resource) ? meta.name() : meta.namespace());
        request.putObject("kind")
                .put("group", kind.group())
                .put("version", kind.version())
                .put("kind", kind.kind());
        request.putObject("resource")
                .put("group", resource.group())
                .put("version", resource.version())
                .put("resource", resource.resource());
        return request;
    }

    private static MatchedVersion parseVersion(JsonNode resource, JsonNode kind) {
        return new MatchedVersion(
                new GroupVersionResource(
                        stringField(resource, "group"),
                        stringField(resource, "version"),
                        stringField(resource, "resource")),
                new GroupVersionKind(
                        stringField(kind, "group"), stringField(kind, "version"), stringField(kind, "kind")));
    }

    private static String stringField(JsonNode from, String field) {
        return from.get(field) instanceof StringNode text ? text.stringValue() : "";
    }

    /** Returns the version of the request's objects. */
    public MatchedVersion objectVersion() {
        return objectVersion;
    }

    /**
     * Returns whether the objects are in the version that a policy expects. A policy that matches the originally
     * requested version receives it in a separate review.
     */
    public boolean isInVersionMatchedBy(MatchConstraints constraints) {
        return objectVersion.equals(requestVersion) || objectVersion.equals(constraints.match(this));
    }

    /** Lets the object inherit exceptions and existing violations. Its owners are read only if that could matter. */
    public void setOwnerResolver(WorkloadOwnerResolver source) {
        ownerResolver = source;
    }

    /** Returns the owners of a request's object. */
    static List<WorkloadOwnerResolver.Owner> resolveOwners(PolicyRequest request) {
        if (!(request instanceof ReviewedRequest reviewed)) {
            return List.of();
        }
        if (reviewed.owners == null) {
            reviewed.owners = reviewed.ownerResolver.resolveOwnerChain(reviewed);
        }
        return reviewed.owners;
    }

    /** Returns the request as one for the object to which its subresource belongs, such as the Deployment of a Scale. */
    static PolicyRequest resolveParent(PolicyRequest request) {
        if (!(request instanceof ReviewedRequest reviewed)
                || request.subresource().isEmpty()) {
            return request;
        }
        if (reviewed.parentRequest == null) {
            reviewed.parentRequest = reviewed.ownerResolver.resolveParent(reviewed);
        }
        return reviewed.parentRequest;
    }

    public void markNamespaceUnknown() {
        namespaceKnown = false;
    }

    @Override
    public boolean isNamespaceKnown() {
        return namespaceKnown;
    }

    /** Returns whether an API server is waiting for the result. */
    boolean isFromApiServer() {
        return request.has("uid");
    }

    /** Returns the {@link System#nanoTime()} until which policies may wait for other services. */
    long deadlineNanos(Duration reviewTimeout) {
        return receivedAtNanos + (isFromApiServer() ? reviewTimeout : SCAN_TIMEOUT).toNanos();
    }

    void addWarning(String warning) {
        warnings.add(warning);
    }

    /** Returns the warnings for the client that are not violations. */
    public Set<String> warnings() {
        return Collections.unmodifiableSet(warnings);
    }

    /** Replaces the request's object with a mutated one. */
    public void replaceObject(ObjectNode changed) {
        object = changed;
        namespaceLabels = null;
    }

    @Override
    public String operation() {
        return operation;
    }

    @Override
    public MatchedVersion requestVersion() {
        return requestVersion;
    }

    @Override
    public List<MatchedVersion> equivalentVersions() {
        return objectVersion.equals(requestVersion) ? List.of() : List.of(objectVersion);
    }

    @Override
    public String subresource() {
        return subresource;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String namespace() {
        return namespace;
    }

    static boolean isNamespace(GroupVersionResource resource) {
        return resource.group().isEmpty() && resource.resource().equals("namespaces");
    }

    @Override
    public boolean hasNamespace() {
        return !namespace.isEmpty() || isNamespace(requestVersion.resource());
    }

    @Override
    public Map<String, String> namespaceLabels() {
        if (namespaceLabels == null) {
            boolean isWritten = isNamespace(requestVersion.resource()) && subresource.isEmpty();
            namespaceLabels = Meta.of(isWritten && object != null ? object : storedNamespace())
                    .labels();
        }
        return namespaceLabels;
    }

    @Override
    public @Nullable ObjectNode namespaceObject() {
        return namespace.isEmpty() || isNamespace(requestVersion.resource()) ? null : storedNamespace();
    }

    private ObjectNode storedNamespace() {
        if (namespaceObject == null) {
            namespaceObject = namespaceLookup.apply(namespace.isEmpty() ? name : namespace);
        }
        return namespaceObject;
    }

    @Override
    public @Nullable Map<String, String> labels() {
        return object == null ? null : Meta.of(object).labels();
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        ObjectNode old = oldObject(objectVersion);
        return old == null ? null : Meta.of(old).labels();
    }

    @Override
    public @Nullable ObjectNode object(MatchedVersion version) {
        return object;
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        return request.get("oldObject") instanceof ObjectNode old ? old : null;
    }

    @Override
    public ObjectNode options() {
        return request.get("options") instanceof ObjectNode options ? options : Json.object();
    }

    @Override
    public boolean dryRun() {
        return request.path("dryRun").asBoolean(false);
    }

    @Override
    public ObjectNode userInfo() {
        return request.get("userInfo") instanceof ObjectNode user ? user : Json.object();
    }

    @Override
    public Authorizer authorizer() {
        if (authorizer == null) {
            authorizer = authorizerFactory.apply(userInfo());
        }
        return authorizer;
    }
}
