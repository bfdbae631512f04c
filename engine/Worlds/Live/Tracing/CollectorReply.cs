using System.Text;
using Aurigraph.Units;
using Google.Protobuf;

namespace Aurigraph.Live.Tracing;

/// <summary>What became of a request with spans, in the terms of the OTLP specification. By default, the collector took all.</summary>
internal sealed record CollectorReply
{
    private const int ReasonLengthMax = 200;

    // The tags of ExportTraceServiceResponse and of its ExportTracePartialSuccess.
    private const uint PartialSuccessTag = 0x0a;
    private const uint RejectedSpansTag = 0x08;
    private const uint ErrorMessageTag = 0x12;

    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(1);

    /// <summary>Why the request failed as a whole; null if it did not.</summary>
    public string? Failure { get; init; }

    /// <summary>Whether the status says that the same request may succeed later.</summary>
    public bool IsBusy { get; init; }

    /// <summary>How long a busy collector asks to be left alone; null if it does not say.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Spans of a successful request that the collector did not take, by its own count. They must not be sent again.</summary>
    public long Rejected { get; init; }

    /// <summary>Why it rejected them; may be empty.</summary>
    public string Reason { get; init; } = "";

    /// <summary>What the operator can do about a failure.</summary>
    public string Remedy => IsBusy ? "check its load and its log" : "start it, or correct `live.jaeger`";

    /// <summary>Reads the start of the body of a successful request. It may end anywhere, so no generated parser could read it.</summary>
    public static CollectorReply OfSuccess(byte[] body)
    {
        CollectorReply reply = new();
        using CodedInputStream input = new(body);
        try
        {
            if (input.ReadTag() != PartialSuccessTag)
                return reply;
            long end = input.ReadLength() + input.Position;
            while (input.Position < end && input.ReadTag() is not 0 and var tag)
            {
                if (tag == RejectedSpansTag)
                {
                    reply = reply with { Rejected = input.ReadInt64() };
                    continue;
                }
                if (tag == ErrorMessageTag)
                    reply = reply with { Reason = ReasonAt(body, (int)input.Position) };
                input.SkipLastField();
            }
            return reply;
        }
        catch (InvalidProtocolBufferException)
        {
            // The body is cut or damaged here. The status and the fields before still hold.
            return reply;
        }
    }

    /// <summary>The pause after an attempt, counted from 1, that found the collector busy: as asked, up to a minute. Without a wish, it
    /// doubles from a second.</summary>
    public TimeSpan PauseAfter(int attempt)
    {
        TimeSpan pause = RetryAfter ?? TimeSpan.FromSeconds(1 << (attempt - 1));
        return TimeSpan.FromTicks(Math.Clamp(pause.Ticks, 0, PauseMax.Ticks));
    }

    private static string ReasonAt(byte[] body, int start)
    {
        using CodedInputStream field = new(body[start..]);
        int stated = field.ReadLength();
        int textStart = start + (int)field.Position;
        string text = Encoding.UTF8.GetString(body, textStart, Math.Clamp(stated, 0, body.Length - textStart));
        return PrintableText.Short(PrintableText.Of(text), ReasonLengthMax);
    }
}
