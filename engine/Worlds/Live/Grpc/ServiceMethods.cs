using Aurigraph.Node.Batches;
using Aurigraph.V11;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;

namespace Aurigraph.Live.Grpc;

/// <summary>Tells the server the methods of transactions.proto, as the library itself would, but with the <see cref="BatchReader"/> for
/// batches.</summary>
/// <param name="service">Answers the calls.</param>
/// <param name="pool">The node's pool; null if it has none.</param>
internal sealed class ServiceMethods(TransactionService service, BodyPool? pool) : IServiceMethodProvider<TransactionService>
{
    /// <inheritdoc/>
    public void OnServiceMethodDiscovery(ServiceMethodProviderContext<TransactionService> context) =>
        V11.Transactions.BindService(new Binder(context, pool), service);

    private sealed class Binder(ServiceMethodProviderContext<TransactionService> server, BodyPool? pool) : ServiceBinderBase
    {
        public override void AddMethod<TRequest, TResponse>(
            Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler) =>
            server.AddUnaryMethod(method, [], (_, request, call) => handler!(request, call));

        public override void AddMethod<TRequest, TResponse>(
            Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler)
        {
            Marshaller<TRequest> requests = Pooling(method.RequestMarshaller as Marshaller<Batch>) as Marshaller<TRequest>
                ?? method.RequestMarshaller;
            server.AddDuplexStreamingMethod(
                new Method<TRequest, TResponse>(method.Type, method.ServiceName, method.Name, requests, method.ResponseMarshaller),
                [], (_, reader, writer, call) => handler!(reader, writer, call));
        }

        private Marshaller<Batch>? Pooling(Marshaller<Batch>? generated) => generated is null || pool is null ? null
            : Marshallers.Create(generated.ContextualSerializer, message => BatchReader.Read(message.PayloadAsReadOnlySequence(), pool));
    }
}
