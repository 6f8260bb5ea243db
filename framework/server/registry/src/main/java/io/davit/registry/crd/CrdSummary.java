package io.davit.registry.crd;

import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.meta.Conditions;
import io.davit.registry.watchcache.CachedObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A CRD revision without its schemas, which make up most of its size. It suffices for computing names and conditions
 * and for detecting changes, without reparsing all CRDs.
 *
 * @param cachedObject the complete CRD
 * @param crd the CRD without its schemas; must not be modified
 */
record CrdSummary(CachedObject cachedObject, ObjectNode crd) {

    static CrdSummary of(CachedObject state, ObjectNode fullCrd) {
        ObjectNode crd = Json.object();
        crd.set("metadata", fullCrd.path("metadata").deepCopy());
        Meta.of(crd).node().remove("managedFields");
        ObjectNode spec = crd.putObject("spec");
        for (String part : List.of("group", "names", "conversion")) {
            JsonNode value = fullCrd.path("spec").get(part);
            if (value != null) {
                spec.set(part, value.deepCopy());
            }
        }
        ArrayNode versions = spec.putArray("versions");
        fullCrd.path("spec").path("versions").forEach(version -> {
            ObjectNode entry = versions.addObject();
            entry.set("name", version.path("name"));
            entry.set("served", version.path("served"));
        });
        if (fullCrd.get("status") instanceof ObjectNode status) {
            crd.set("status", status.deepCopy());
        }
        return new CrdSummary(state, crd);
    }

    String uid() {
        return Meta.of(crd).uid();
    }

    boolean hasSameGroup(CrdSummary other) {
        return group().equals(other.group());
    }

    /** Returns the group versions that the CRD serves or will serve. */
    Set<GroupVersion> servedVersions() {
        Set<GroupVersion> served = new LinkedHashSet<>();
        for (JsonNode version : crd.path("spec").path("versions")) {
            if (version.path("served").asBoolean(false)) {
                served.add(new GroupVersion(group(), version.path("name").asString("")));
            }
        }
        return served;
    }

    boolean isTerminating() {
        return Meta.of(crd).isTerminating();
    }

    /** Returns whether no sync is needed until the CRD itself changes. */
    boolean isFullyReconciled() {
        return !isTerminating() && Conditions.isTrue(crd, "NamesAccepted") && isEstablished();
    }

    /** Returns whether another revision of the CRD is served identically. */
    boolean hasSameServingState(CrdSummary other) {
        return Meta.of(crd).generation() == Meta.of(other.crd).generation()
                && acceptedNames().equals(other.acceptedNames())
                && Conditions.isTrue(crd, "NamesAccepted") == Conditions.isTrue(other.crd, "NamesAccepted")
                && isEstablished() == other.isEstablished()
                && isTerminating() == other.isTerminating();
    }

    private boolean isEstablished() {
        return Conditions.isTrue(crd, "Established");
    }

    private String group() {
        return crd.path("spec").path("group").asString("");
    }

    private JsonNode acceptedNames() {
        return crd.path("status").path("acceptedNames");
    }
}
