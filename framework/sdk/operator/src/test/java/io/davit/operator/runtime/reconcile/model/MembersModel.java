package io.davit.operator.runtime.reconcile.model;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.reconcile.disruption.Member;
import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.disruption.Offer;
import io.davit.operator.runtime.reconcile.disruption.Procedure;
import io.davit.operator.runtime.reconcile.disruption.ProcedureEffects;
import io.davit.operator.runtime.reconcile.disruption.Roster;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The promises of {@code rolling-upgrades.md}, for the pods of a StatefulSet and a guard that checks no health itself. */
final class MembersModel extends Model<MembersModel.Event> implements ProcedureEffects {
    enum Event {
        RECONCILE,
        PROGRESS,
        SETTLE,
        UPGRADE,
        BAD_UPGRADE,
        SCALE_UP,
        SCALE_DOWN,
        DRAIN,
        ELECT,
        TOGGLE_WINDOW,
        TOGGLE_TASK,
        TOGGLE_SLOT,
        REQUEST_RESTART,
        REQUEST_REPLACE,
        CRASH_SOON,
        STALE_CACHE
    }

    private static final int BAD_VERSION = -1;
    private static final List<Member.Id> IDS = IntStream.range(0, 5)
            .mapToObj(i -> new Member.Id("Pod/", new Key("default", "db-" + i)))
            .toList();
    private static final Verdict DEFERRED =
            new Verdict(Verdict.Type.DEFERRED, failure(Failure.Type.WAITING).report());
    private static final Report ACTED = Report.of(new Action("pods", "changed", "", List.of()));

    private static final class Crash extends RuntimeException {
        Crash() {
            super(null, null, false, false);
        }
    }

    private static final class Server {
        Health health = Health.MISSING;
        int version;
        int incarnation;
        int volume;
        boolean joined;

        /** The volume of a server that has left the system, with which it cannot join again. */
        int obsoleteVolume = -1;
    }

    private final List<Server> servers =
            Stream.generate(Server::new).limit(IDS.size()).toList();
    private Roster roster;
    private List<Member> cached;
    private int replicas = 3;
    private int desiredReplicas = 3;
    private int version;
    private int leader = 2;
    private int effectsUntilCrash;
    private int restartRequests;
    private boolean windowOpen = true;
    private boolean slotFree = true;
    private boolean taskRunning;
    private boolean staleCache;
    private boolean ready;
    private boolean stepped;

    MembersModel() {
        Map<Member.Id, Roster.Entry> entries = new HashMap<>();
        for (int i = 0; i < replicas; i++) {
            servers.get(i).health = Health.READY;
            servers.get(i).joined = true;
            entries.put(IDS.get(i), new Roster.Entry(Roster.Phase.ACTIVE, List.of(), ""));
        }
        roster = new Roster(entries, null, Map.of());
        cached = snapshot();
    }

    @Override
    void apply(Event event) {
        switch (event) {
            case RECONCILE -> reconcileIfQueued();
            case PROGRESS -> progress();
            case SETTLE -> IntStream.range(0, 3).forEach(i -> progress());
            case UPGRADE -> version = (version + 1) % 2;
            case BAD_UPGRADE -> version = BAD_VERSION;
            case SCALE_UP -> desiredReplicas = Math.min(5, desiredReplicas + 2);
            case SCALE_DOWN -> desiredReplicas = Math.max(1, desiredReplicas - 2);
            case DRAIN -> servers.get(leader).health = Health.TERMINATING;
            case ELECT -> leader = (leader + 1) % replicas;
            case TOGGLE_WINDOW -> windowOpen = !windowOpen;
            case TOGGLE_TASK -> taskRunning = !taskRunning && !roster.isDisrupted();
            case TOGGLE_SLOT -> slotFree = !slotFree;
            case REQUEST_RESTART -> request(Roster.Request.RESTART);
            case REQUEST_REPLACE -> request(Roster.Request.REPLACE);
            case CRASH_SOON -> effectsUntilCrash++;
            case STALE_CACHE -> staleCache = true;
        }
        // No event notifies the operator of a window, a slot or an election.
        if (!EnumSet.of(Event.RECONCILE, Event.TOGGLE_WINDOW, Event.TOGGLE_SLOT, Event.ELECT)
                .contains(event)) {
            enqueue();
        }
    }

    private void request(Roster.Request request) {
        restartRequests += request == Roster.Request.RESTART ? 1 : 0;
        roster = new Roster(roster.entries(), roster.last(), Map.of(request, "db-0"));
    }

    @Override
    Requeue reconcile() {
        cached = staleCache ? cached : snapshot();
        if (staleCache) {
            staleCache = false;
            enqueue();
        }
        stepped = false;
        ready = false;
        try {
            boolean current = isCurrent();
            Report report = new Procedure(roster, cached, this, "kubectl", now).run(taskRunning);
            ready = !report.hasProblems();
            require(!ready || !current || isAsDesired(), "Ready is false during a procedure");
            return report.requeue();
        } catch (Crash e) {
            return Requeue.IMMEDIATELY;
        }
    }

    private List<Member> snapshot() {
        int size = Math.max(replicas, roster.entries().size());
        List<Member> members = new ArrayList<>();
        for (int i = Math.max(size, desiredReplicas) - 1; i >= 0; i--) {
            Server server = servers.get(i);
            boolean exists = server.health != Health.MISSING;
            Set<Trait> traits = EnumSet.of(Trait.REPLACEABLE, Trait.NEEDS_JOIN);
            Trait.DESIRED.addIf(i < desiredReplicas, traits);
            Trait.PROVISIONED.addIf(i < replicas, traits);
            Trait.OUT_OF_TURN.addIf(i != size && i != size - 1, traits);
            Trait.OUTDATED.addIf(exists && server.version != version, traits);
            Trait.VOLUMES_LEFT.addIf(
                    roster.entries().get(IDS.get(i)) instanceof Roster.Entry entry
                            && entry.volumes().contains("v" + server.volume),
                    traits);
            members.add(new Member(IDS.get(i), server.health, traits, exists ? "i" + server.incarnation : ""));
        }
        return members;
    }

    @Override
    public boolean isCurrent() {
        return cached.equals(snapshot());
    }

    @Override
    public void store(Roster next) {
        roster = next;
        mayCrash();
    }

    @Override
    public boolean acquireSlot() {
        return slotFree;
    }

    @Override
    public Report rehearse(Offer offer) {
        return Report.EMPTY;
    }

    @Override
    public Verdict consult(Offer offer, boolean othersEligible) {
        Server server = serverOf(offer.member());
        require(!stepped, "an observation permits one step");
        if (offer.type() == Offer.Type.JOIN) {
            require(server.volume != server.obsoleteVolume, "a removal that has begun is completed");
            if (server.health != Health.READY) {
                return DEFERRED;
            }
            server.joined = true;
        } else if (server.health == Health.READY
                && (!windowOpen || (servers.indexOf(server) == leader && othersEligible))) {
            return DEFERRED;
        } else if (offer.isRemoval()) {
            server.joined = false;
            server.obsoleteVolume = server.volume;
        }
        stepped = true;
        mayCrash();
        return Verdict.PERMITTED;
    }

    @Override
    public List<String> volumesOf(Offer removal) {
        return List.of("v" + serverOf(removal.member()).volume);
    }

    @Override
    public Report disrupt(Offer offer) {
        Server server = serverOf(offer.member());
        require(stepped, "the guard precedes each disruption");
        if (server.health == Health.READY) {
            require(
                    servers.subList(0, replicas).stream().allMatch(each -> each.health == Health.READY),
                    "a ready member is disrupted only while all are ready");
            require(!taskRunning, "no ready member is disrupted during a task");
            require(slotFree || offer.isRemoval(), "the restart of a ready member needs a slot");
        }
        require(
                offer.isRemoval() || server.version != version || restartRequests-- > 0,
                "no member restarts needlessly");
        server.health = Health.TERMINATING;
        enqueue();
        mayCrash();
        return ACTED;
    }

    @Override
    public Report repair(Member member, Roster.Entry entry) {
        Server server = serverOf(member);
        int ordinal = servers.indexOf(server);
        if (entry.phase() == Roster.Phase.REMOVED && ordinal < replicas) {
            require(ordinal == replicas - 1 && !server.joined, "only a member that has left the system is removed");
            replicas--;
        } else if (entry.phase() != Roster.Phase.REMOVED && ordinal >= replicas) {
            require(
                    ordinal == replicas
                            && roster.entries().values().stream()
                                            .filter(each -> each.phase() == Roster.Phase.JOINING)
                                            .count()
                                    <= 1,
                    "members join one at a time");
            replicas++;
        } else if (member.is(Trait.VOLUMES_LEFT)) {
            require(!server.joined, "only the volume of a member that has left is deleted");
            server.volume++;
            server.health = Health.TERMINATING;
        } else {
            return Report.EMPTY;
        }
        mayCrash();
        return ACTED;
    }

    private void mayCrash() {
        if (effectsUntilCrash > 0 && --effectsUntilCrash == 0) {
            throw new Crash();
        }
    }

    private Server serverOf(Member member) {
        return servers.get(IDS.indexOf(member.id()));
    }

    @Override
    void heal() {
        effectsUntilCrash = 0;
        windowOpen = true;
        slotFree = true;
        if (taskRunning) {
            apply(Event.TOGGLE_TASK);
        }
        if (version == BAD_VERSION) {
            apply(Event.UPGRADE);
        }
    }

    /** The StatefulSet controller and the kubelet. */
    @Override
    boolean progress() {
        boolean changed = false;
        for (int i = 0; i < servers.size(); i++) {
            Server server = servers.get(i);
            Health before = server.health;
            if (i >= replicas || before == Health.TERMINATING) {
                server.health = Health.MISSING;
            } else if (before == Health.MISSING) {
                server.health = Health.DOWN;
                server.version = version;
                server.incarnation++;
            } else if (server.version != BAD_VERSION) {
                server.health = Health.READY;
            }
            changed |= server.health != before;
        }
        if (changed) {
            enqueue();
        }
        return changed;
    }

    private boolean isAsDesired() {
        return replicas == desiredReplicas
                && servers.stream().filter(each -> each.joined).count() == replicas
                && servers.subList(0, replicas).stream().allMatch(each -> each.version == version);
    }

    @Override
    boolean hasConverged() {
        return ready
                && isAsDesired()
                && !roster.isDisrupted()
                && roster.requests().isEmpty();
    }
}
