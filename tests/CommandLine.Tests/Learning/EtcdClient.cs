using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Http;
using System.Net.Http.Headers;
using System.Text;
using Google.Protobuf;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>Calls one member of etcd by gRPC, over one connection. A call that fails throws.</summary>
/// <param name="at">The member's host and port for clients.</param>
internal sealed class EtcdClient(string at) : IDisposable
{
    public const int KeyBytes = 8;

    private const int Keys = 4000;
    private const int PrefixBytes = 5; // Of a gRPC message: whether it is compressed, and its length.

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, UseCookies = false });
    private readonly Uri _put = new($"http://{at}/etcdserverpb.KV/Put");
    private readonly Uri _transaction = new($"http://{at}/etcdserverpb.KV/Txn");
    private readonly Uri _check = new($"http://{at}/grpc.health.v1.Health/Check");

    public EtcdClient(EtcdMember member) : this(member.At)
    {
    }

    /// <summary>Writes a random value under a random key.</summary>
    public Task PutAsync(Random random, int valueBytes)
    {
        byte[] value = new byte[valueBytes];
        random.NextBytes(value);
        byte[] key = Encoding.ASCII.GetBytes($"key{random.Next(Keys):00000}");
        return CallAsync(_put, [.. Field(1, key), .. Field(2, value)]);
    }

    /// <summary>Writes one value under different keys, in one transaction and so in one entry of the log.</summary>
    public Task PutAllAsync(IEnumerable<int> keys, byte[] value)
    {
        const int Operations = 2, Put = 2; // The fields `success` of TxnRequest, and `request_put` of RequestOp.
        byte[] valueField = Field(2, value);
        var message = new ArrayBufferWriter<byte>();
        foreach (int key in keys)
            message.Write(Field(Operations, Field(Put, [.. Field(1, Encoding.ASCII.GetBytes($"{key:x16}")), .. valueField])));
        return CallAsync(_transaction, message.WrittenSpan.ToArray());
    }

    /// <summary>A request that the member answers without any work.</summary>
    public Task CheckAsync() => CallAsync(_check, []);

    public void Dispose() => _http.Dispose();

    private static byte[] Field(int number, byte[] content)
    {
        int head = CodedOutputStream.ComputeTagSize(number) + CodedOutputStream.ComputeLengthSize(content.Length);
        byte[] field = new byte[head + content.Length];
        using var writer = new CodedOutputStream(field);
        writer.WriteTag(number, WireFormat.WireType.LengthDelimited);
        writer.WriteBytes(UnsafeByteOperations.UnsafeWrap(content));
        return field;
    }

    private async Task CallAsync(Uri method, byte[] message)
    {
        byte[] body = new byte[PrefixBytes + message.Length];
        BinaryPrimitives.WriteInt32BigEndian(body.AsSpan(1), message.Length);
        message.CopyTo(body, PrefixBytes);
        using var request = new HttpRequestMessage(HttpMethod.Post, method)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/grpc") } },
        };
        // The test framework's context has few threads, and a wait for one would count as latency.
        using HttpResponseMessage reply = await _http.SendAsync(request).ConfigureAwait(false);
        if (!reply.TrailingHeaders.NonValidated.TryGetValues("grpc-status", out HeaderStringValues status) || status.ToString() != "0")
            throw new HttpRequestException($"{method} failed: {reply.Headers}{reply.TrailingHeaders}");
    }
}
