package io.davit.hpa.decision;

/** An HPA condition without its transition time. */
public record Condition(String type, boolean is, String reason, String message) {

    static Condition active(boolean is, String reason, String message) {
        return new Condition("ScalingActive", is, reason, message);
    }

    public static Condition able(boolean is, String reason, String message) {
        return new Condition("AbleToScale", is, reason, message);
    }

    /** Returns the {@code ScaledToZero} condition. */
    public static Condition toZero(boolean is) {
        return is
                ? new Condition("ScaledToZero", true, "ScaledToZero", "the HPA controller scaled the workload to zero")
                : new Condition(
                        "ScaledToZero",
                        false,
                        "NotScaledToZero",
                        "the HPA controller did not scale the workload to zero");
    }
}
