package io.davit.cri.network;

import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;

/** Programs the kernel's rules for Services and NetworkPolicies. Rules of other programs are never modified. */
sealed interface PacketFilter permits NftablesFilter, IptablesFilter {

    /** Returns the nftables backend, or the iptables backend if {@code nft} or kernel support is missing. */
    static PacketFilter detect() {
        return commandSucceeds("nft", "list", "tables")
                        || ProcessRunner.findExecutable(IptablesFilter.IPTABLES_RESTORE)
                                .isEmpty()
                ? new NftablesFilter()
                : new IptablesFilter();
    }

    /** Removes the rules of both backends, because an earlier agent may have used either. */
    static void removeAll() {
        if (commandSucceeds("nft", "list", "tables")) {
            NftablesFilter.removeRules();
        }
        if (commandSucceeds(IptablesFilter.IPTABLES_SAVE)) {
            IptablesFilter.removeRules();
        }
    }

    private static boolean commandSucceeds(String... command) {
        try {
            ProcessRunner.run(command);
            return true;
        } catch (NodeException e) {
            return false;
        }
    }

    /** Writes the rules, unless they are unchanged since the last write. */
    void apply(PacketFilterState state);

    /** Makes the next {@link #apply} rewrite the rules if they were removed externally. */
    void invalidateIfFlushed();
}
