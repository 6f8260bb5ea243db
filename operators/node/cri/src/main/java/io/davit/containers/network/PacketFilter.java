package io.davit.containers.network;

import io.davit.containers.linux.NodeException;
import io.davit.containers.linux.Programs;

/** The kernel's rules for Services and policies. Rules of others are never touched. */
sealed interface PacketFilter permits NftablesFilter, IptablesFilter {

    /** nftables, or iptables where the program or the kernel's part of it is missing. */
    static PacketFilter ofMachine() {
        return works("nft", "list", "tables")
                        || Programs.find(IptablesFilter.RESTORE).isEmpty()
                ? new NftablesFilter()
                : new IptablesFilter();
    }

    /** Removes the rules of both, since an earlier agent may have found the other one. */
    static void removeAll() {
        if (works("nft", "list", "tables")) {
            NftablesFilter.remove();
        }
        if (works(IptablesFilter.SAVE)) {
            IptablesFilter.remove();
        }
    }

    private static boolean works(String... command) {
        try {
            Programs.run(command);
            return true;
        } catch (NodeException e) {
            return false;
        }
    }

    /** Writes the rules, unless they are as they were last written. */
    void apply(Traffic traffic);

    /** Has the next {@link #apply} write the rules again if somebody has removed them. */
    void forgetIfLost();
}
