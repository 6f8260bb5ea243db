package io.davit.scheduler.plugin.devices;

import io.fabric8.kubernetes.api.model.resource.v1.CounterSet;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCounterConsumption;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/** The remaining shared counters of partitionable devices, such as the memory of a GPU. */
final class SharedCounters {

    private final Map<Name, BigDecimal> left;

    private record Name(String driver, String pool, String set, String counter) {}

    SharedCounters() {
        this(new HashMap<>());
    }

    private SharedCounters(Map<Name, BigDecimal> left) {
        this.left = left;
    }

    SharedCounters copy() {
        return new SharedCounters(new HashMap<>(left));
    }

    void add(ResourceSliceSpec slice) {
        for (CounterSet set : slice.getSharedCounters()) {
            set.getCounters()
                    .forEach((name, counter) -> left.put(
                            new Name(slice.getDriver(), slice.getPool().getName(), set.getName(), name),
                            counter.getValue().getNumericalAmount()));
        }
    }

    /** Consumes the device's counters. Returns false, and consumes nothing, if any is insufficient. */
    boolean tryConsume(CandidateDevice device) {
        if (device.device().getConsumesCounters().isEmpty()) {
            return true;
        }
        change(device, BigDecimal.ONE.negate());
        boolean available = device.device().getConsumesCounters().stream()
                .flatMap(each -> each.getCounters().keySet().stream().map(counter -> name(device, each, counter)))
                .allMatch(name -> left.getOrDefault(name, BigDecimal.ZERO).signum() >= 0);
        if (!available) {
            release(device);
        }
        return available;
    }

    void release(CandidateDevice device) {
        change(device, BigDecimal.ONE);
    }

    private void change(CandidateDevice device, BigDecimal sign) {
        for (DeviceCounterConsumption each : device.device().getConsumesCounters()) {
            each.getCounters()
                    .forEach((counter, amount) -> left.merge(
                            name(device, each, counter),
                            amount.getValue().getNumericalAmount().multiply(sign),
                            BigDecimal::add));
        }
    }

    private static Name name(CandidateDevice device, DeviceCounterConsumption consumption, String counter) {
        return new Name(device.id().driver(), device.id().pool(), consumption.getCounterSet(), counter);
    }
}
