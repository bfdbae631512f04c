using System.Text.Json;
using Aurigraph.Node.Operations;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Clients;

/// <summary>The payloads of <see cref="ClientFrames.Operate"/> and <see cref="ClientFrames.Operated"/>. They are JSON: only tests send
/// them, a few hundred a second.</summary>
internal static class OperationFrames
{
    /// <summary>The longest payload. The operations of the clients need a small part of it.</summary>
    public const int BytesMax = 4_000;

    private static readonly JsonSerializerOptions Strict = new()
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        IgnoreReadOnlyProperties = true,
    };

    /// <summary>Writes a request.</summary>
    public static byte[] Write(OperationRequest request) => JsonSerializer.SerializeToUtf8Bytes(request, Strict);

    /// <summary>Writes an answer. Its receiver knows whom it is from.</summary>
    public static byte[] Write(OperationAnswer answer) => JsonSerializer.SerializeToUtf8Bytes(
        new WrittenAnswer(answer.Request, answer.Kind, answer.Result.TookPlace, answer.Result.Held, answer.Leads, answer.LeaderHint.Key),
        Strict);

    /// <summary>Reads a request.</summary>
    /// <param name="payload">The payload.</param>
    /// <param name="clients">The number of clients in the scenario.</param>
    /// <exception cref="FormatException">It is not a request of one of these clients.</exception>
    public static OperationRequest ReadRequest(ReadOnlySpan<byte> payload, int clients) =>
        Checked(Read<OperationRequest>(payload), clients);

    /// <summary>Reads the answer of a validator.</summary>
    /// <exception cref="FormatException">It is not an answer to one of so many clients.</exception>
    public static OperationAnswer ReadAnswer(ReadOnlySpan<byte> payload, NodeId from, int clients)
    {
        WrittenAnswer read = Read<WrittenAnswer>(payload);
        return new OperationAnswer(Checked(read.Request, clients), from, read.Kind)
        {
            Result = new StoreResult(read.TookPlace, read.Held),
            Leads = read.Leads,
            LeaderHint = NodeId.TryFromKey(read.Leader, out NodeId leader) ? leader : NodeId.None,
        };
    }

    private static OperationRequest Checked(OperationRequest request, int clients) =>
        request.Operation is { Client: >= 0, Number: > 0 } operation && operation.Client < clients && Enum.IsDefined(operation.Kind)
            ? request
            : throw new FormatException($"An operation has no valid kind or number, or is not from one of the {clients} clients.");

    private static T Read<T>(ReadOnlySpan<byte> payload)
        where T : class
    {
        if (payload.Length > BytesMax)
            throw new FormatException($"An operation has {payload.Length} bytes; at most {BytesMax} are allowed.");
        try
        {
            return JsonSerializer.Deserialize<T>(payload, Strict) ?? throw new FormatException("An operation is empty.");
        }
        catch (JsonException problem)
        {
            throw new FormatException($"An operation cannot be read: {problem.Message}", problem);
        }
    }

    private sealed record WrittenAnswer(OperationRequest Request, AnswerKind Kind, bool TookPlace, string? Held, bool Leads, int Leader);
}
