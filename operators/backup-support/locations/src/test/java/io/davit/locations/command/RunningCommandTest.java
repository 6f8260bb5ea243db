package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningCommandTest {

    private static final List<String> DUMP_COMMAND = List.of("mysqldump", "-psecret");

    private static String describeFailure(String reason, String message, String cause) throws JsonProcessingException {
        JsonNode status = new ObjectMapper().readTree("""
                {"status":"Failure","reason":"%s","message":"%s","details":{"causes":[{"reason":"ExitCode","message":"%s"}]}}""".formatted(reason, message, cause));
        return RunningCommand.describeOutcome(status, DUMP_COMMAND);
    }

    /** Container runtimes put the whole command into their messages. */
    @Test
    void redactsPasswordsInFailures() throws JsonProcessingException {
        assertThat(describeFailure("NonZeroExitCode", "error executing [mysqldump -psecret], exit code 2", "2"))
                .isEqualTo("exit code 2");
        assertThat(describeFailure("InternalError", "error executing [mysqldump -psecret]", ""))
                .isEqualTo("InternalError");
        assertThat(describeFailure("InternalError", "container not found (db)", ""))
                .isEqualTo("container not found (db)");
    }
}
