using System.Buffers.Binary;
using System.Reflection;
using System.Reflection.Emit;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Reads the methods and fields that the instructions of a method name (ECMA-335, partition III).</summary>
internal static class UsedMembers
{
    private const byte TwoBytePrefix = 0xFE;

    private static readonly Dictionary<short, OperandType> Operands = typeof(OpCodes).GetFields()
        .Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value, code => code.OperandType);

    /// <summary>The members in the order of the code. The list ends early at a member whose library cannot be loaded.</summary>
    public static IReadOnlyList<MemberInfo> Of(MethodBase method)
    {
        List<MemberInfo> members = [];
        try
        {
            Type[]? ofType = method.DeclaringType?.GetGenericArguments();
            Type[]? ofMethod = method.IsGenericMethod ? method.GetGenericArguments() : null;
            foreach (int token in Tokens(method.GetMethodBody()?.GetILAsByteArray() ?? []))
                members.Add(method.Module.ResolveMember(token, ofType, ofMethod)!);
        }
        catch (Exception problem) when (problem is IOException or TypeLoadException or MissingMemberException or ArgumentException)
        {
            // Libraries refer to optional ones that are not installed. Such a method cannot run either.
        }
        return members;
    }

    private static IEnumerable<int> Tokens(byte[] code)
    {
        for (int at = 0; at < code.Length;)
        {
            bool isLong = code[at] == TwoBytePrefix;
            OperandType operand = Operands[isLong ? BinaryPrimitives.ReadInt16BigEndian(code.AsSpan(at)) : code[at]];
            at += isLong ? 2 : 1;
            if (operand is OperandType.InlineMethod or OperandType.InlineField)
                yield return BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at));
            at += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => sizeof(byte),
                OperandType.InlineVar => sizeof(short),
                OperandType.InlineI8 or OperandType.InlineR => sizeof(long),
                OperandType.InlineSwitch => sizeof(int) * (1 + BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at))),
                _ => sizeof(int),
            };
        }
    }
}
