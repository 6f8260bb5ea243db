package io.davit.containers.network;

import io.davit.containers.linux.Programs;
import io.davit.network.service.ServiceRules;
import org.jspecify.annotations.Nullable;

/** Programs a {@link Ruleset} into the kernel. Each update is one transaction. */
final class NftablesFilter implements PacketFilter {

    private @Nullable Ruleset applied;

    static void remove() {
        Programs.feed("add table %s\ndelete table %s\n".formatted(Ruleset.TABLE, Ruleset.TABLE), "nft", "-f", "-");
    }

    @Override
    public void apply(Traffic traffic) {
        ServiceRules services = new ServiceRules();
        traffic.ports().forEach(services::add);
        Ruleset wanted = new Ruleset(traffic.gateway(), traffic.podRanges(), traffic.clusterIps(), services);
        traffic.isolated().forEach(wanted::isolate);
        if (!wanted.isSameAs(applied)) {
            Ruleset before = applied;
            applied = null; // after a failure the entire table is replaced
            Programs.feed(wanted.script(before), "nft", "-f", "-");
            applied = wanted;
        }
    }

    @Override
    public void forgetIfLost() {
        if (!Programs.run("nft", "list", "tables", "ip").lines().toList().contains("table " + Ruleset.TABLE)) {
            applied = null;
        }
    }
}
