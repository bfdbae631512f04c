using Aurigraph.Node.Batches;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;

namespace Aurigraph.Live.Grpc;

/// <summary>Tells the server the methods of transactions.proto, as the library itself would, with three differences. Requests lose their
/// unknown fields, which would take many times their size for as long as a call lasts. Batches pass the <see cref="BatchReader"/>. And
/// <c>GetRecord</c> writes its one reply itself, which looks the same to a client.</summary>
/// <param name="service">Answers the calls.</param>
/// <param name="pool">The node's pool; null if it has none.</param>
internal sealed class ServiceMethods(TransactionService service, BodyPool? pool) : IServiceMethodProvider<TransactionService>
{
    private static readonly MessageParser[] RequestParsers =
        [SubmitRequest.Parser, StatusRequest.Parser, AccountsRequest.Parser, RecordRequest.Parser, Batch.Parser];

    /// <inheritdoc/>
    public void OnServiceMethodDiscovery(ServiceMethodProviderContext<TransactionService> context) =>
        V11.Transactions.BindService(new Binder(context, pool), service);

    private sealed class Binder(ServiceMethodProviderContext<TransactionService> server, BodyPool? pool) : ServiceBinderBase
    {
        public override void AddMethod<TRequest, TResponse>(
            Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler)
        {
            if (method is Method<RecordRequest, RecordReply> ofRecords)
            {
                server.AddServerStreamingMethod(Adapted(ofRecords, MethodType.ServerStreaming), [],
                    (service, request, _, call) => service.SendRecordAsync(request, call));
            }
            else
            {
                server.AddUnaryMethod(Adapted(method, method.Type), [], (_, request, call) => handler!(request, call));
            }
        }

        public override void AddMethod<TRequest, TResponse>(
            Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler) =>
            server.AddDuplexStreamingMethod(Adapted(method, method.Type), [], (_, reader, writer, call) => handler!(reader, writer, call));

        private Method<TRequest, TResponse> Adapted<TRequest, TResponse>(Method<TRequest, TResponse> method, MethodType type) => new(
            type, method.ServiceName, method.Name,
            Marshallers.Create(method.RequestMarshaller.ContextualSerializer, ReaderOf<TRequest>()), method.ResponseMarshaller);

        private Func<DeserializationContext, TRequest> ReaderOf<TRequest>()
        {
            if (typeof(TRequest) == typeof(Batch) && pool is not null)
                return message => (TRequest)(IMessage)BatchReader.Read(message.PayloadAsReadOnlySequence(), pool);
            MessageParser parser = RequestParsers.Single(one => one.ParseFrom(ByteString.Empty) is TRequest).WithDiscardUnknownFields(true);
            return message => (TRequest)parser.ParseFrom(message.PayloadAsReadOnlySequence());
        }
    }
}
