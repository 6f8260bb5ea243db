package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BeanFaultsTest {

    private static final ExternalCallInterceptor FAILING = (method, resource, call) -> {
        throw new ConnectException(method);
    };

    static class Client {
        void read() throws IOException {
            throw new FileNotFoundException();
        }

        void query() throws SQLException {}

        CompletableFuture<String> send() {
            return CompletableFuture.completedFuture("sent");
        }
    }

    static class FakeClient extends Client {
        @Override
        void query() {}
    }

    record FinalClient() implements Runnable {
        @Override
        public void run() {}
    }

    private static <T> T proxy(Class<T> type, T bean, ExternalCallInterceptor interceptor) {
        BeanFaults faults = new BeanFaults(List.of(type), interceptor);
        faults.afterStartup();
        return type.cast(faults.postProcessAfterInitialization(bean, "client"));
    }

    @Test
    void failsAsTheNamedTypeDeclares() {
        Client client = proxy(Client.class, new FakeClient(), FAILING);

        assertThatThrownBy(client::read).isInstanceOf(ConnectException.class).hasMessage("Client.read");
        assertThatThrownBy(client::query).isInstanceOf(SQLException.class);
        assertThat(client.send()).isCompletedExceptionally();
        assertThat(client.toString()).contains("FakeClient");
    }

    @Test
    void passesOnResultsAndExceptions() {
        Client client = proxy(Client.class, new Client(), ExternalCallInterceptor.NONE);

        assertThat(client.send()).isCompletedWithValue("sent");
        assertThatThrownBy(client::read).isInstanceOf(FileNotFoundException.class);
    }

    @Test
    void proxiesAFinalClassOnlyThroughAnInterface() {
        assertThatThrownBy(proxy(Runnable.class, new FinalClient(), FAILING)::run)
                .isInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(() -> proxy(FinalClient.class, new FinalClient(), FAILING))
                .hasMessageContaining("cannot proxy FinalClient");
    }
}
