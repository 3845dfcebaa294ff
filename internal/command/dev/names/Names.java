import java.lang.instrument.Instrumentation;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Makes a JVM know the host names of the cluster, which the file hosts beside the agent's archive lists. */
public class Names extends InetAddressResolverProvider {
  private final Map<String, byte[]> known = new HashMap<>();

  public static void premain(String arguments, Instrumentation instrumentation) {
    // The JVM has added this archive to its class path. That is all.
  }

  public Names() throws Exception {
    Path archive = Path.of(Names.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    for (String line : Files.readAllLines(archive.resolveSibling("hosts"))) {
      String[] words = line.split(" ");
      String[] digits = words[0].split("\\.");
      byte[] address = new byte[digits.length];
      for (int i = 0; i < digits.length; i++) {
        address[i] = (byte) Integer.parseInt(digits[i]);
      }
      for (int i = 1; i < words.length; i++) {
        known.put(words[i], address);
      }
    }
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver usual = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String name, LookupPolicy policy) throws UnknownHostException {
        byte[] address = known.get(name);
        return address == null ? usual.lookupByName(name, policy) : Stream.of(InetAddress.getByAddress(name, address));
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return usual.lookupByAddress(address);
      }
    };
  }

  @Override
  public String name() {
    return "pawskind";
  }
}
