import com.sun.net.httpserver.HttpServer;
import io.lettuce.core.RedisClient;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;

/** Each request has its own connection with a timeout. Only the subscription hangs. */
public class App {
    static void order(RedisClient client, String id) {
        try (var own = client.connect()) {
            own.sync().multi();
            own.sync().rpush("items", id);
            own.sync().rpush("receipts", id);
            own.sync().exec();
        }
    }

    public static void main(String[] arguments) throws Exception {
        var client = RedisClient.create(System.getenv("REDIS_URL"));
        client.connectPubSub().sync().subscribe("prices");

        var server = HttpServer.create(new InetSocketAddress(3000), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/orders", exchange -> {
            var status = 201;
            try {
                order(client, new String(exchange.getRequestBody().readAllBytes()).split("\"")[3]);
            } catch (Exception e) {
                System.out.println("error: " + e);
                status = 503;
            }
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }
}
