package io.davit.webhook;

import io.davit.operator.Conversion;

/** Converts {@link Boat}s. */
public class BoatVersions implements Conversion<Boat, BoatV2> {

    @Override
    public BoatV2 fromStored(Boat stored) {
        BoatV2 boat = new BoatV2();
        Boat.Spec spec = stored.getSpec();
        boat.setSpec(new BoatV2.Spec(
                spec.name(),
                spec.length() == null ? null : new BoatV2.Size(spec.length()),
                spec.colour(),
                spec.turnaround()));
        boat.setStatus(stored.getStatus());
        return boat;
    }

    @Override
    public Boat toStored(BoatV2 other) {
        Boat boat = new Boat();
        BoatV2.Spec spec = other.getSpec();
        boat.setSpec(new Boat.Spec(
                spec.name(), spec.size() == null ? null : spec.size().length(), spec.colour(), spec.turnaround()));
        boat.setStatus(other.getStatus());
        return boat;
    }
}
