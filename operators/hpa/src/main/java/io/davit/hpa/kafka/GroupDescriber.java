package io.davit.hpa.kafka;

import io.davit.hpa.kafka.KafkaRequest.Api;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out what the committed offsets of a group do not show. */
record GroupDescriber(KafkaOffsetClient kafka, BrokerAddress coordinator, String group) {

    private static final int NO_TAGGED_FIELDS = 0;
    private static final int OMIT_AUTHORIZED_OPERATIONS = 0;

    /** A share group has no committed offsets, so it looks like a consumer group that has never run. */
    boolean isShareGroup() throws IOException {
        return describe(Api.SHARE_GROUP_DESCRIBE).stream()
                .anyMatch(
                        error -> error == KafkaResponse.NO_ERROR || error == KafkaResponse.TOPIC_AUTHORIZATION_FAILED);
    }

    /** Returns whether a member consumes a topic that the user may not describe. Kafka omits its offsets silently. */
    boolean consumesHiddenTopic(Set<String> visibleTopics) throws IOException {
        Set<String> subscribed = fetchClassicSubscriptions();
        if (subscribed.isEmpty()) {
            return describe(Api.CONSUMER_GROUP_DESCRIBE, Api.STREAMS_GROUP_DESCRIBE)
                    .contains(KafkaResponse.TOPIC_AUTHORIZATION_FAILED);
        }
        return !visibleTopics.containsAll(subscribed)
                && kafka.fetchMetadata(coordinator, subscribed)
                        .errorsByTopic()
                        .containsValue(KafkaResponse.TOPIC_AUTHORIZATION_FAILED);
    }

    private Set<String> fetchClassicSubscriptions() throws IOException {
        KafkaResponse response =
                send(new KafkaRequest(Api.DESCRIBE_GROUPS).writeArray(List.of(group), KafkaRequest::writeString));
        response.readInt32(); // throttle_time_ms
        response.readInt32(); // the number of groups
        KafkaResponse.checkErrorCode(response.readInt16(), "group " + group);
        response.readString(); // group_id
        response.readString(); // group_state
        if (!response.readString().equals("consumer")) {
            return Set.of();
        }
        response.readString(); // protocol_data
        Set<String> topics = new HashSet<>();
        for (int members = response.readInt32(); members > 0; members--) {
            response.readString(); // member_id
            response.readString(); // client_id
            response.readString(); // client_host
            KafkaResponse subscription = response.readEmbedded().orElse(null);
            response.skip(response.readInt32()); // member_assignment
            if (subscription != null) {
                subscription.readInt16(); // version
                for (int count = subscription.readInt32(); count > 0; count--) {
                    topics.add(subscription.readString());
                }
            }
        }
        return topics;
    }

    /** Returns the error codes of those APIs that the broker offers. Their messages start with the same fields. */
    private List<Integer> describe(Api... apis) throws IOException {
        List<Integer> errors = new ArrayList<>();
        for (Api api : selectOffered(apis)) {
            KafkaResponse response = send(new KafkaRequest(api)
                    .writeInt8(NO_TAGGED_FIELDS)
                    .writeCompactLength(1)
                    .writeCompactString(group)
                    .writeInt8(OMIT_AUTHORIZED_OPERATIONS)
                    .writeInt8(NO_TAGGED_FIELDS));
            response.skip(1); // the tagged fields of the header, which has none
            response.readInt32(); // throttle_time_ms
            response.skip(1); // the number of groups
            errors.add(response.readInt16());
        }
        return errors;
    }

    /** A broker closes the connection after a request that it does not know. */
    private Set<Api> selectOffered(Api... apis) throws IOException {
        KafkaResponse response = send(new KafkaRequest(Api.API_VERSIONS));
        KafkaResponse.checkErrorCode(response.readInt16(), "broker " + coordinator);
        Set<Api> offered = EnumSet.noneOf(Api.class);
        for (int count = response.readInt32(); count > 0; count--) {
            int key = response.readInt16();
            int minVersion = response.readInt16();
            int maxVersion = response.readInt16();
            Stream.of(apis)
                    .filter(api -> api.isOfferedBy(key, minVersion, maxVersion))
                    .forEach(offered::add);
        }
        return offered;
    }

    private KafkaResponse send(KafkaRequest request) throws IOException {
        return kafka.brokerPool().send(kafka.namespace(), coordinator, kafka.security(), request);
    }
}
