package io.davit.cri.network;

import io.davit.cri.linux.ProcessRunner;
import io.davit.network.service.NftablesServiceRules;
import org.jspecify.annotations.Nullable;

/** Programs a {@link NftablesRuleset} into the kernel. Each update is one transaction. */
final class NftablesFilter implements PacketFilter {

    private @Nullable NftablesRuleset appliedRuleset;

    static void removeRules() {
        ProcessRunner.runWithInput(
                "add table %s\ndelete table %s\n".formatted(NftablesRuleset.TABLE_NAME, NftablesRuleset.TABLE_NAME),
                "nft",
                "-f",
                "-");
    }

    @Override
    public void apply(PacketFilterState state) {
        NftablesServiceRules services = new NftablesServiceRules();
        state.ports().forEach(services::add);
        NftablesRuleset desired = new NftablesRuleset(state, services);
        state.isolatedPods().forEach(desired::addPolicyRules);
        if (!desired.isSameAs(appliedRuleset)) {
            NftablesRuleset before = appliedRuleset;
            appliedRuleset = null; // after a failure the entire table is replaced
            ProcessRunner.runWithInput(desired.buildUpdateScript(before), "nft", "-f", "-");
            appliedRuleset = desired;
        }
    }

    @Override
    public void invalidateIfFlushed() {
        if (!ProcessRunner.run("nft", "list", "tables", "ip")
                .lines()
                .toList()
                .contains("table " + NftablesRuleset.TABLE_NAME)) {
            appliedRuleset = null;
        }
    }
}
