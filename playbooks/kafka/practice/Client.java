import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes keys and prints each one that is acknowledged, or prints all keys in the topic. */
public class Client {
    private static final String TOPIC = "ledger";
    private static final int BROKERS = 3;

    public static void main(String[] arguments) throws InterruptedException, IOException {
        var settings = new Properties();
        if (System.getenv("SASL") != null) {
            try (var in = Files.newInputStream(Path.of(System.getenv("SHARED"), "admin.properties"))) {
                settings.load(in);
            }
        }
        settings.put("bootstrap.servers",
            Arrays.stream(System.getenv("ADDRESSES").split(" ")).limit(BROKERS).map(address -> address + ":" + System.getenv("BROKER_PORT")).toList());
        if (arguments[0].equals("write")) {
            write(settings);
        } else {
            read(settings);
        }
    }

    /** Sends one record at a time, so that any unavailable partition shows as a gap. */
    private static void write(Properties settings) throws InterruptedException {
        settings.put("acks", "all");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (long key = 0;; key++) {
                try {
                    producer.send(new ProducerRecord<>(TOPIC, Long.toString(key), "")).get();
                    System.out.println(key);
                } catch (ExecutionException notAcknowledged) {
                    System.err.println(notAcknowledged);
                }
                Thread.sleep(50);
            }
        }
    }

    private static void read(Properties settings) {
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.partitionsFor(TOPIC).stream().map(info -> new TopicPartition(TOPIC, info.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> System.out.println(record.key()));
            }
        }
    }
}
