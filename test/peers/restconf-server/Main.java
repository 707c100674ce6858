import com.google.common.util.concurrent.Futures;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.concurrent.Executors;
import javax.ws.rs.core.Application;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.servlet.ServletContextHandler;
import org.eclipse.jetty.servlet.ServletHolder;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.servlet.ServletContainer;
import org.opendaylight.mdsal.common.api.LogicalDatastoreType;
import org.opendaylight.mdsal.dom.api.DOMDataBroker;
import org.opendaylight.mdsal.dom.api.DOMSchemaService;
import org.opendaylight.mdsal.dom.broker.DOMMountPointServiceImpl;
import org.opendaylight.mdsal.dom.broker.DOMNotificationRouter;
import org.opendaylight.mdsal.dom.broker.DOMRpcRouter;
import org.opendaylight.mdsal.dom.broker.SerializedDOMDataBroker;
import org.opendaylight.mdsal.dom.spi.FixedDOMSchemaService;
import org.opendaylight.mdsal.dom.spi.store.DOMStore;
import org.opendaylight.mdsal.dom.store.inmemory.InMemoryDOMDataStore;
import org.opendaylight.restconf.nb.rfc8040.RestconfApplication;
import org.opendaylight.restconf.nb.rfc8040.RootFoundApplication;
import org.opendaylight.restconf.nb.rfc8040.databind.mdsal.DOMDatabindProvider;
import org.opendaylight.restconf.nb.rfc8040.handlers.SchemaContextHandler;
import org.opendaylight.restconf.nb.rfc8040.streams.StreamsConfiguration;
import org.opendaylight.yangtools.yang.model.repo.api.YangTextSchemaSource;
import org.opendaylight.yangtools.yang.parser.impl.DefaultYangParserFactory;

/**
 * OpenDaylight's RESTCONF server on its in-memory datastore, without TLS or logins. The argument is a directory of
 * YANG modules. Prints its loopback port and runs until standard input ends.
 */
public final class Main {
    public static void main(String[] args) throws Exception {
        var schema = schemaOf(Path.of(args[0]));
        var broker = brokerOf(schema);
        var rpcs = new DOMRpcRouter(schema);
        // Publishes the YANG library and the capabilities.
        new SchemaContextHandler(broker, schema);
        var restconf = new RestconfApplication(new DOMDatabindProvider(schema), new DOMMountPointServiceImpl(), broker,
            rpcs.getRpcService(), rpcs.getActionService(), new DOMNotificationRouter(16), schema,
            new StreamsConfiguration(0, 30_000, 10_000, false));

        var servlets = new ServletContextHandler();
        servlets.addServlet(servletOf(restconf), "/rests/*");
        servlets.addServlet(servletOf(new RootFoundApplication("rests")), "/.well-known/*");
        var server = new Server(new InetSocketAddress("127.0.0.1", 0));
        server.setHandler(servlets);
        server.start();
        System.out.println(server.getURI().getPort());
        System.in.readAllBytes();
        System.exit(0);
    }

    private static DOMSchemaService schemaOf(Path directory) throws Exception {
        var parser = new DefaultYangParserFactory().createParser();
        var sources = new HashMap<String, YangTextSchemaSource>();
        try (var files = Files.newDirectoryStream(directory, "*.yang")) {
            for (var file : files) {
                var source = YangTextSchemaSource.forPath(file);
                sources.put(source.getIdentifier().name().getLocalName(), source);
                parser.addSource(source);
            }
        }
        var model = parser.buildEffectiveModel();
        return FixedDOMSchemaService.of(() -> model, id -> Futures.immediateFuture(sources.get(id.name().getLocalName())));
    }

    private static DOMDataBroker brokerOf(DOMSchemaService schema) {
        var stores = new EnumMap<LogicalDatastoreType, DOMStore>(LogicalDatastoreType.class);
        for (var type : LogicalDatastoreType.values()) {
            var store = new InMemoryDOMDataStore(type.name(), type, Executors.newSingleThreadExecutor(), 100, false);
            schema.registerSchemaContextListener(store);
            stores.put(type, store);
        }
        return new SerializedDOMDataBroker(stores, Executors.newSingleThreadExecutor());
    }

    private static ServletHolder servletOf(Application application) {
        var holder = new ServletHolder(new ServletContainer(ResourceConfig.forApplication(application)));
        holder.setInitOrder(0);
        return holder;
    }
}
