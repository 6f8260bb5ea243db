package io.davit.scheduler.plugin.devices;

import io.fabric8.kubernetes.api.model.resource.v1.CounterSet;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCounterConsumption;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/** The remaining shared counters of partitionable devices, such as the memory of a GPU. */
final class SharedCounters {

    private final Map<CounterId, BigDecimal> remaining;

    private record CounterId(String driver, String pool, String counterSet, String counter) {}

    SharedCounters() {
        this(new HashMap<>());
    }

    private SharedCounters(Map<CounterId, BigDecimal> remaining) {
        this.remaining = remaining;
    }

    SharedCounters copy() {
        return new SharedCounters(new HashMap<>(remaining));
    }

    void addCounterSets(ResourceSliceSpec slice) {
        for (CounterSet set : slice.getSharedCounters()) {
            set.getCounters()
                    .forEach((name, counter) -> remaining.put(
                            new CounterId(slice.getDriver(), slice.getPool().getName(), set.getName(), name),
                            counter.getValue().getNumericalAmount()));
        }
    }

    /** Consumes the device's counters. Returns false, and consumes nothing, if any is insufficient. */
    boolean tryConsume(CandidateDevice device) {
        if (device.device().getConsumesCounters().isEmpty()) {
            return true;
        }
        adjust(device, BigDecimal.ONE.negate());
        boolean available = device.device().getConsumesCounters().stream()
                .flatMap(each -> each.getCounters().keySet().stream().map(counter -> counterId(device, each, counter)))
                .allMatch(name -> remaining.getOrDefault(name, BigDecimal.ZERO).signum() >= 0);
        if (!available) {
            release(device);
        }
        return available;
    }

    void release(CandidateDevice device) {
        adjust(device, BigDecimal.ONE);
    }

    private void adjust(CandidateDevice device, BigDecimal sign) {
        for (DeviceCounterConsumption each : device.device().getConsumesCounters()) {
            each.getCounters()
                    .forEach((counter, amount) -> remaining.merge(
                            counterId(device, each, counter),
                            amount.getValue().getNumericalAmount().multiply(sign),
                            BigDecimal::add));
        }
    }

    private static CounterId counterId(CandidateDevice device, DeviceCounterConsumption consumption, String counter) {
        return new CounterId(device.id().driver(), device.id().pool(), consumption.getCounterSet(), counter);
    }
}
