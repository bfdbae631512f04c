using Aurigraph.Checkers.Linearizability.Models;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Formats the lines of a history for <see cref="HistoryReader"/>. Pure.</summary>
public static class HistoryWriter
{
    /// <summary>Formats a line of a Jepsen register log.</summary>
    /// <param name="process">The process that invoked the operation.</param>
    /// <param name="type">What the line says about the operation.</param>
    /// <param name="input">The request.</param>
    /// <param name="read">The value that a completed read returned; otherwise unset.</param>
    /// <param name="reason">A word such as <c>timed-out</c>, written in place of the value: why the operation did not take place, or
    /// why that is unknown. Null for none.</param>
    public static string Register(long process, EventType type, RegisterInput input, RegisterValue read = default, string? reason = null)
    {
        string value = reason is not null ? $":{reason}" : input.Function switch
        {
            RegisterFunction.Read => read.ToString(),
            RegisterFunction.Write => input.Value.ToString(),
            _ => $"[{input.Expected} {input.Value}]",
        };
        string function = input.Function switch { RegisterFunction.Read => "read", RegisterFunction.Write => "write", _ => "cas" };
        return $"INFO  jepsen.util - {process} :{NameOf(type)} :{function} {value}";
    }

    /// <summary>Formats a line of a key-value history.</summary>
    /// <param name="process">The process that invoked the operation.</param>
    /// <param name="type">What the line says about the operation.</param>
    /// <param name="key">The key.</param>
    /// <param name="input">The request.</param>
    /// <param name="got">The value that a completed get returned; otherwise null.</param>
    /// <param name="reason">A word such as <c>timed-out</c>, written in place of the value: why the operation did not take place, or
    /// why that is unknown. Null for none.</param>
    public static string KeyValue(long process, EventType type, string key, KeyValueInput input, string? got = null, string? reason = null)
    {
        string value = reason is not null ? $":{reason}"
            : input.Function != KeyValueFunction.Get ? Quoted(input.Text)
            : got is null ? "nil" : Quoted(got);
        string function = input.Function switch { KeyValueFunction.Get => "get", KeyValueFunction.Put => "put", _ => "append" };
        return $"{{:process {process}, :type :{NameOf(type)}, :f :{function}, :key {Quoted(key)}, :value {value}}}";
    }

    private static string NameOf(EventType type) => type switch
    {
        EventType.Invoke => "invoke",
        EventType.Ok => "ok",
        EventType.Fail => "fail",
        _ => "info",
    };

    private static string Quoted(string text) =>
        $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
}
