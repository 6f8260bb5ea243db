package io.davit.cri.settings;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Hard eviction thresholds, in the format of kubelet's {@code --eviction-hard}.
 *
 * @param minAvailableBySignal the minimum available quantity or percentage, by eviction signal
 */
public record EvictionThresholds(Map<String, String> minAvailableBySignal) {

    public static final String MEMORY_AVAILABLE_SIGNAL = "memory.available";
    public static final String NODEFS_AVAILABLE_SIGNAL = "nodefs.available";
    public static final String DEFAULT_THRESHOLDS =
            MEMORY_AVAILABLE_SIGNAL + "<100Mi," + NODEFS_AVAILABLE_SIGNAL + "<10%";

    /**
     * @throws IllegalArgumentException if the thresholds are invalid
     */
    public static EvictionThresholds parse(String text) {
        Map<String, String> min = new HashMap<>();
        for (String each : text.isBlank() ? new String[0] : text.split(",")) {
            String[] parts = each.strip().split("<", 2);
            if (parts.length != 2
                    || !Set.of(MEMORY_AVAILABLE_SIGNAL, NODEFS_AVAILABLE_SIGNAL).contains(parts[0])
                    || !parts[1].matches("(100|\\d{1,2}(\\.\\d+)?)%|\\d{1,15}|\\d{1,6}([KMGT]i|[kMGT])")) {
                throw new IllegalArgumentException("must be like " + DEFAULT_THRESHOLDS + ", not \"" + each + "\"");
            }
            min.put(parts[0], parts[1]);
        }
        return new EvictionThresholds(Map.copyOf(min));
    }

    /** Returns how many bytes of the capacity must remain available. */
    public long thresholdBytes(String signal, long capacity) {
        String amount = minAvailableBySignal.getOrDefault(signal, "0");
        return amount.endsWith("%")
                ? (long) (capacity * Double.parseDouble(amount.substring(0, amount.length() - 1)) / 100)
                : new Quantity(amount).getNumericalAmount().longValue();
    }
}
