package io.davit.cri.network;

import io.davit.cri.linux.ProcessRunner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Programs {@link IptablesChains} into the kernel, with a jump to them at the head of each built-in chain. Each table
 * is updated atomically.
 */
final class IptablesFilter implements PacketFilter {

    static final String IPTABLES_SAVE = "iptables-save";
    static final String IPTABLES_RESTORE = "iptables-restore";

    private @Nullable Map<String, Map<String, List<String>>> appliedChains;

    static void removeRules() {
        restore(Map.of());
    }

    @Override
    public void apply(PacketFilterState state) {
        Map<String, Map<String, List<String>>> desired = IptablesChains.build(state);
        if (!desired.equals(appliedChains)) {
            appliedChains = null;
            restore(desired);
            appliedChains = desired;
        }
    }

    @Override
    public void invalidateIfFlushed() {
        Map<String, List<String>> existing = splitByTable(ProcessRunner.run(IPTABLES_SAVE));
        IptablesChains.BUILT_IN_CHAINS_BY_TABLE.forEach((table, hooks) -> {
            if (!hooks.stream()
                    .allMatch(hook -> existing.getOrDefault(table, List.of()).contains("-A " + jumpRule(hook)))) {
                appliedChains = null;
            }
        });
    }

    private static void restore(Map<String, Map<String, List<String>>> desired) {
        String script = buildRestoreScript(desired, ProcessRunner.run(IPTABLES_SAVE));
        if (!script.isEmpty()) {
            ProcessRunner.runWithInput(script, IPTABLES_RESTORE, "--noflush", "--wait");
        }
    }

    /**
     * Returns the input for {@code iptables-restore --noflush} that produces these chains.
     *
     * @param saved the current output of {@code iptables-save}
     */
    static String buildRestoreScript(Map<String, Map<String, List<String>>> desired, String saved) {
        Map<String, List<String>> existing = splitByTable(saved);
        List<String> script = new ArrayList<>();
        IptablesChains.BUILT_IN_CHAINS_BY_TABLE.forEach((table, hooks) -> {
            List<String> lines = buildRestoreCommands(
                    hooks, desired.getOrDefault(table, Map.of()), existing.getOrDefault(table, List.of()));
            if (!lines.isEmpty()) {
                script.add("*" + table);
                script.addAll(lines);
                script.add("COMMIT\n");
            }
        });
        return String.join("\n", script);
    }

    /**
     * Returns the commands for one table. Declaring a chain creates or flushes it, and only an empty chain can be
     * deleted.
     */
    private static List<String> buildRestoreCommands(
            Set<String> hooks, Map<String, List<String>> desired, List<String> existing) {
        List<String> stale = existing.stream()
                .filter(line -> line.startsWith(":" + IptablesChains.CHAIN_PREFIX))
                .map(line -> line.substring(1, line.indexOf(' ')))
                .filter(chain -> !desired.containsKey(chain))
                .toList();
        List<String> lines = new ArrayList<>();
        desired.keySet().forEach(chain -> lines.add(":" + chain + " - [0:0]"));
        stale.forEach(chain -> lines.add(":" + chain + " - [0:0]"));
        desired.forEach((chain, rules) -> rules.forEach(rule -> lines.add("-A " + chain + " " + rule)));
        for (String hook : hooks) {
            if (existing.contains("-A " + jumpRule(hook)) == desired.isEmpty()) {
                lines.add((desired.isEmpty() ? "-D " : "-I ") + jumpRule(hook));
            }
        }
        stale.forEach(chain -> lines.add("-X " + chain));
        return lines;
    }

    private static String jumpRule(String hook) {
        return hook + " -j " + IptablesChains.CHAIN_PREFIX + hook;
    }

    private static Map<String, List<String>> splitByTable(String saved) {
        Map<String, List<String>> tables = new HashMap<>();
        List<String> table = new ArrayList<>();
        for (String line : saved.lines().toList()) {
            if (line.startsWith("*")) {
                table = tables.computeIfAbsent(line.substring(1), key -> new ArrayList<>());
            } else {
                table.add(line);
            }
        }
        return tables;
    }
}
