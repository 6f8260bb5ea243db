package io.davit.scheduler.plugin.devices;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResultBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClaimConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResultBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the allocation result for a ResourceClaim's status.
 *
 * @param nodeName the pod's selected node
 */
record AllocationResultFactory(
        ResourceClaim claim,
        List<DeviceAllocator.SelectedDevice> choices,
        DeviceAllocationState allocationState,
        String nodeName) {

    AllocationResult build() {
        return new AllocationResultBuilder()
                .withNewDevices()
                .withResults(choices.stream()
                        .map(AllocationResultFactory::toDeviceResult)
                        .toList())
                .withConfig(buildConfiguration())
                .endDevices()
                .withNodeSelector(buildNodeSelector())
                .build();
    }

    private static DeviceRequestAllocationResult toDeviceResult(DeviceAllocator.SelectedDevice choice) {
        CandidateDevice.Id id = choice.device().id();
        return new DeviceRequestAllocationResultBuilder()
                .withRequest(choice.subRequest().name())
                .withDriver(id.driver())
                .withPool(id.pool())
                .withDevice(id.device())
                .withAdminAccess(choice.subRequest().adminAccess() ? true : null)
                .withTolerations(choice.subRequest().tolerations())
                .withBindingConditions(choice.device().device().getBindingConditions())
                .withBindingFailureConditions(choice.device().device().getBindingFailureConditions())
                .build();
    }

    /** Returns the configuration of the DeviceClasses, then that of the claim. An entry for all requests lists none. */
    private List<DeviceAllocationConfiguration> buildConfiguration() {
        Map<String, List<String>> classes = new LinkedHashMap<>();
        for (RequestAlternative alternative : choices.stream()
                .map(DeviceAllocator.SelectedDevice::subRequest)
                .distinct()
                .toList()) {
            classes.computeIfAbsent(alternative.deviceClassName(), any -> new ArrayList<>())
                    .add(alternative.name());
        }
        List<DeviceAllocationConfiguration> all = new ArrayList<>();
        classes.forEach((name, requests) -> allocationState
                .findDeviceClass(name)
                .ifPresent(type -> type.getSpec().getConfig().stream()
                        .map(each -> new DeviceAllocationConfiguration(
                                each.getOpaque(), requestNamesOrEmptyForAll(requests), "FromClass"))
                        .forEach(all::add)));
        for (DeviceClaimConfiguration each : claim.getSpec().getDevices().getConfig()) {
            if (choices.stream().anyMatch(choice -> choice.subRequest().isListedIn(each.getRequests()))) {
                all.add(new DeviceAllocationConfiguration(
                        each.getOpaque(), requestNamesOrEmptyForAll(each.getRequests()), "FromClaim"));
            }
        }
        return all;
    }

    private List<String> requestNamesOrEmptyForAll(List<String> requests) {
        return requests.size() == claim.getSpec().getDevices().getRequests().size() ? List.of() : requests;
    }

    /** Returns the selector of the nodes that can access all allocated devices, or null for all nodes. */
    private @Nullable NodeSelector buildNodeSelector() {
        NodeSelectorTerm all = new NodeSelectorTerm();
        for (DeviceAllocator.SelectedDevice choice : choices) {
            boolean bindsToNode = Boolean.TRUE.equals(choice.device().device().getBindsToNode());
            String name = bindsToNode ? nodeName : choice.device().nodeName();
            if (name != null) {
                return toNodeSelector(new NodeSelectorTermBuilder()
                        .addToMatchFields(new NodeSelectorRequirement("metadata.name", "In", List.of(name)))
                        .build());
            }
            NodeSelector nodes = choice.device().nodeSelector();
            if (nodes != null) {
                all = mergeTerms(all, nodes.getNodeSelectorTerms().getFirst());
            }
        }
        return all.getMatchExpressions().isEmpty() && all.getMatchFields().isEmpty() ? null : toNodeSelector(all);
    }

    private static NodeSelector toNodeSelector(NodeSelectorTerm term) {
        return new NodeSelectorBuilder().withNodeSelectorTerms(term).build();
    }

    private static NodeSelectorTerm mergeTerms(NodeSelectorTerm term, NodeSelectorTerm more) {
        NodeSelectorTermBuilder both = new NodeSelectorTermBuilder(term);
        more.getMatchExpressions().stream()
                .filter(each -> !term.getMatchExpressions().contains(each))
                .forEach(both::addToMatchExpressions);
        more.getMatchFields().stream()
                .filter(each -> !term.getMatchFields().contains(each))
                .forEach(both::addToMatchFields);
        return both.build();
    }
}
