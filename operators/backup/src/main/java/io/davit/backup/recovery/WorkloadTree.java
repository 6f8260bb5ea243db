package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.WorkloadResources;
import io.davit.backup.restore.RunContents;
import io.davit.backup.restore.WorkloadReadiness;
import io.davit.crds.backup.Restore;
import io.davit.repository.run.RunReader;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The workloads and custom resources that a recovery asks for, grouped by their topmost owners. */
final class WorkloadTree {

    /**
     * @param dependent whether it is only a part of a workload, such as the ReplicaSet of a Deployment
     * @param wasReady whether it had a ready pod in the backup
     */
    record Member(
            ObjectPath path, List<String> ownerUids, boolean dependent, boolean wasReady, List<InlineVolume> volumes) {}

    private final Map<String, Member> membersByUid = new LinkedHashMap<>();

    private WorkloadTree() {}

    static WorkloadTree of(RunReader run, Restore.Spec spec) {
        WorkloadTree tree = new WorkloadTree();
        Set<ObjectPath> requested = Set.copyOf(RunContents.requestedObjects(run, spec));
        RunContents.forEachObject(
                run,
                path -> requested.contains(path)
                        && (WorkloadResources.isWorkload(path.resource())
                                || ExtensionResources.isExtension(path.resource())),
                tree::add);
        return tree;
    }

    private void add(ObjectPath path, JsonNode object) {
        if (RunContents.isRestorable(path, object)) {
            boolean dependent = WorkloadResources.hasBuiltInOwner(object);
            boolean oldRevision = dependent && object.at("/spec/replicas").asInt(1) == 0;
            membersByUid.put(
                    object.at("/metadata/uid").asText(),
                    new Member(
                            path,
                            object.at("/metadata/ownerReferences").findValuesAsText("uid"),
                            dependent,
                            WorkloadResources.isServer(path.resource()) && WorkloadReadiness.wasReady(object),
                            oldRevision ? List.of() : InlineVolume.of(object)));
        }
    }

    /** Returns each topmost owner with all that it owns, itself included. */
    Map<ObjectPath, List<Member>> families() {
        return membersByUid.values().stream()
                .collect(Collectors.groupingBy(this::rootOf, LinkedHashMap::new, Collectors.toList()));
    }

    /** As for the garbage collector, an object in another namespace is not an owner. */
    private ObjectPath rootOf(Member member) {
        Set<ObjectPath> seen = new HashSet<>();
        Member current = member;
        while (seen.add(current.path())) {
            current = current.ownerUids().stream()
                    .flatMap(uid -> Stream.ofNullable(membersByUid.get(uid)))
                    .filter(owner -> owner.path().namespace() == null
                            || owner.path().namespace().equals(member.path().namespace()))
                    .findFirst()
                    .orElse(current);
        }
        return current.path();
    }
}
