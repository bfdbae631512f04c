using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;
using static Microsoft.CodeAnalysis.CSharp.SyntaxKind;

namespace Aurigraph.PlantedFaults.Tests.Generated;

/// <summary>Decides which code of a file can be changed, and in which way. Code that declares or first assigns a variable is left out,
/// because it would no longer compile.</summary>
/// <param name="model">Knows the types of the file.</param>
internal sealed class MutationSites(SemanticModel model)
{
    private static readonly Dictionary<SyntaxKind, SyntaxKind> Opposites = new()
    {
        [LessThanExpression] = LessThanOrEqualExpression,
        [LessThanOrEqualExpression] = LessThanExpression,
        [GreaterThanExpression] = GreaterThanOrEqualExpression,
        [GreaterThanOrEqualExpression] = GreaterThanExpression,
        [AddExpression] = SubtractExpression,
        [SubtractExpression] = AddExpression,
    };

    /// <summary>Whether code only words a message, or must stay a constant.</summary>
    public bool IsLeftAlone(SyntaxNode node) =>
        node is ThrowStatementSyntax or ThrowExpressionSyntax or InterpolatedStringExpressionSyntax or AttributeListSyntax or PatternSyntax
        || (node is BinaryExpressionSyntax or InvocationExpressionSyntax && model.GetConstantValue(node).HasValue);

    /// <summary>Whether the code after a statement compiles without it.</summary>
    public bool CanDrop(StatementSyntax statement) =>
        model.AnalyzeDataFlow(statement) is { Succeeded: true } flow && flow.AlwaysAssigned.All(flow.DefinitelyAssignedOnEntry.Contains);

    /// <summary>Whether two statements can change places. Assignments that share no name are left out, as their order means
    /// nothing.</summary>
    public bool CanSwap(StatementSyntax first, StatementSyntax second)
    {
        StatementSyntax[] both = [first, second];
        if (!both.All(statement =>
            statement is ExpressionStatementSyntax or IfStatementSyntax && !Declares(statement) && CanDrop(statement)))
            return false;
        return both.All(statement => statement.DescendantNodes().OfType<InvocationExpressionSyntax>().Any())
            || NamesIn(first).Intersect(NamesIn(second), StringComparer.Ordinal).Any();
    }

    /// <summary>Whether an expression is a comparison, or a smallest part of a condition.</summary>
    public bool IsCondition(ExpressionSyntax expression)
    {
        if (IsLogic(expression) || expression is ParenthesizedExpressionSyntax or LiteralExpressionSyntax)
            return false;
        bool compares = expression is BinaryExpressionSyntax or IsPatternExpressionSyntax;
        return (compares || Decides(expression)) && TypeOf(expression) == SpecialType.System_Boolean && !Declares(expression);
    }

    /// <summary>The expression with another bound, sign or extreme, and a name for that change; null if it has none.</summary>
    public (ExpressionSyntax Other, string Change)? Opposite(ExpressionSyntax expression)
    {
        if (expression is
            InvocationExpressionSyntax { ArgumentList.Arguments.Count: 2, Expression: MemberAccessExpressionSyntax called } call
            && called.Name.Identifier.Text is "Min" or "Max" && !Declares(call))
        {
            string other = called.Name.Identifier.Text == "Min" ? "Max" : "Min";
            return HasMember(called.Expression, other)
                ? (call.WithExpression(called.WithName(IdentifierName(other))), $"with {other}") : null;
        }
        if (expression is not BinaryExpressionSyntax binary || !Opposites.TryGetValue(binary.Kind(), out SyntaxKind kind)
            || Declares(binary))
            return null;
        if (kind is AddExpression or SubtractExpression && !(IsNumber(binary.Left) && IsNumber(binary.Right)))
            return null;
        BinaryExpressionSyntax changed = BinaryExpression(kind, binary.Left, binary.Right);
        return (changed, $"with {changed.OperatorToken.Text}");
    }

    private static bool IsLogic(SyntaxNode? node) => node?.Kind() is LogicalAndExpression or LogicalOrExpression or LogicalNotExpression;

    private static bool Decides(SyntaxNode value) => value.Parent switch
    {
        ParenthesizedExpressionSyntax parentheses => Decides(parentheses),
        ConditionalExpressionSyntax choice => choice.Condition == value,
        IfStatementSyntax or WhileStatementSyntax or WhenClauseSyntax or CatchFilterClauseSyntax => true,
        var parent => IsLogic(parent),
    };

    private static bool Declares(SyntaxNode node) =>
        node.DescendantNodes().Any(inner => inner is SingleVariableDesignationSyntax or ArgumentSyntax { RefKindKeyword.Text: "out" });

    private static IEnumerable<string> NamesIn(SyntaxNode node) =>
        node.DescendantNodes().OfType<IdentifierNameSyntax>().Select(name => name.Identifier.Text);

    private bool HasMember(ExpressionSyntax owner, string name) =>
        model.GetSymbolInfo(owner).Symbol is ITypeSymbol type && !type.GetMembers(name).IsEmpty;

    private bool IsNumber(ExpressionSyntax value) => TypeOf(value) is >= SpecialType.System_SByte and <= SpecialType.System_Double;

    private SpecialType TypeOf(ExpressionSyntax expression) => model.GetTypeInfo(expression).Type?.SpecialType ?? SpecialType.None;
}
