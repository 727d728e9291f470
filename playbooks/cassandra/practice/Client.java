import com.datastax.driver.core.Cluster;
import com.datastax.driver.core.ConsistencyLevel;
import com.datastax.driver.core.ProtocolVersion;
import com.datastax.driver.core.QueryOptions;
import com.datastax.driver.core.Session;
import com.datastax.driver.core.SocketOptions;
import com.datastax.driver.core.exceptions.DriverException;
import com.datastax.driver.core.policies.ConstantReconnectionPolicy;

/** Creates the table, writes keys and prints each one that is acknowledged, or prints all keys. Reads and writes use QUORUM. */
public class Client {
    public static void main(String[] arguments) throws InterruptedException {
        try (Cluster cluster = Cluster.builder()
            .addContactPoints(System.getenv("ADDRESSES").split(" "))
            .withPort(Integer.parseInt(System.getenv("CQL_PORT")))
            .withProtocolVersion(ProtocolVersion.V4)
            .withQueryOptions(new QueryOptions().setConsistencyLevel(ConsistencyLevel.QUORUM).setMetadataEnabled(false))
            .withSocketOptions(new SocketOptions().setConnectTimeoutMillis(60_000).setReadTimeoutMillis(60_000))
            .withMaxSchemaAgreementWaitSeconds(120)
            .withReconnectionPolicy(new ConstantReconnectionPolicy(1000))
            .withoutMetrics()
            .build()) {
            Session session = cluster.connect();
            if (arguments[0].equals("setup")) {
                session.execute("CREATE KEYSPACE practice WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
                session.execute("CREATE TABLE practice.ledger (id bigint PRIMARY KEY)");
            } else if (arguments[0].equals("write")) {
                write(session);
            } else {
                session.execute("SELECT id FROM practice.ledger").forEach(row -> System.out.println(row.getLong(0)));
            }
        }
    }

    private static void write(Session session) throws InterruptedException {
        for (long key = 0;; key++) {
            try {
                session.execute("INSERT INTO practice.ledger (id) VALUES (?)", key);
                System.out.println(key);
            } catch (DriverException notAcknowledged) {
                System.err.println(notAcknowledged);
            }
            Thread.sleep(50);
        }
    }
}
