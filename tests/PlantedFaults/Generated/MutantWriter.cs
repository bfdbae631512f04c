using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Aurigraph.PlantedFaults.Tests.Generated;

/// <summary>Rewrites one file so that it has all its mutants behind <see cref="Switches"/>. A condition asks its switch only if the
/// mutant would change its value, so a seed that never asks cannot find that mutant.</summary>
/// <param name="model">Knows the types of the original file.</param>
/// <param name="mutants">Receives the mutants; their numbers are their places in it.</param>
internal sealed class MutantWriter(SemanticModel model, List<GeneratedMutant> mutants) : CSharpSyntaxRewriter
{
    private readonly MutationSites _sites = new(model);
    private readonly string _file = Path.GetRelativePath(RepositoryFolder.Root, model.SyntaxTree.FilePath).Replace('\\', '/');
    private readonly Dictionary<(string, string), int> _twins = [];

    /// <inheritdoc/>
    public override SyntaxNode? Visit(SyntaxNode? node)
    {
        if (node is null || _sites.IsLeftAlone(node))
            return node;
        SyntaxNode visited = base.Visit(node);
        return node switch
        {
            ExpressionStatementSyntax statement when _sites.CanDrop(statement) =>
                Block(IfStatement(Not(Switch(statement, "dropped")), (StatementSyntax)visited)),
            ExpressionSyntax expression => Mutated(expression, visited),
            _ => visited,
        };
    }

    /// <summary>A swap runs both statements in the other order, and then jumps over them.</summary>
    public override SyntaxNode VisitBlock(BlockSyntax node)
    {
        List<StatementSyntax> statements = [];
        StatementSyntax? landing = null;
        foreach ((int place, StatementSyntax statement) in node.Statements.Index())
        {
            StatementSyntax? nextLanding = null;
            if (node.Statements.ElementAtOrDefault(place + 1) is { } next && _sites.CanSwap(statement, next))
            {
                string label = $"swapped{mutants.Count}";
                BlockSyntax swapped = Block(next, statement, ParseStatement($"goto {label};"));
                statements.Add(IfStatement(Switch(statement, "swapped with the next statement"), swapped));
                nextLanding = LabeledStatement(label, EmptyStatement());
            }
            statements.Add((StatementSyntax)Visit(statement)!);
            if (landing is not null)
                statements.Add(landing);
            landing = nextLanding;
        }
        return node.WithStatements(List(statements));
    }

    private static PrefixUnaryExpressionSyntax Not(ExpressionSyntax value) => PrefixUnaryExpression(SyntaxKind.LogicalNotExpression, value);

    private static ParenthesizedExpressionSyntax Joined(SyntaxKind logic, ExpressionSyntax left, ExpressionSyntax right) =>
        ParenthesizedExpression(BinaryExpression(logic, ParenthesizedExpression(left), right));

    private SyntaxNode Mutated(ExpressionSyntax original, SyntaxNode visited)
    {
        if (_sites.Opposite(original) is var (other, change))
            visited = ParenthesizedExpression(ConditionalExpression(Switch(original, change), other, (ExpressionSyntax)visited));
        if (!_sites.IsCondition(original))
            return visited;
        ExpressionSyntax orTrue = Joined(SyntaxKind.LogicalOrExpression, (ExpressionSyntax)visited, Switch(original, "always true"));
        return Joined(SyntaxKind.LogicalAndExpression, orTrue, Not(Switch(original, "always false")));
    }

    private ExpressionSyntax Switch(SyntaxNode original, string change)
    {
        string code = string.Join(' ', original.ToString().Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
        int twin = _twins.GetValueOrDefault((change, code));
        _twins[(change, code)] = twin + 1;
        int line = original.GetLocation().GetLineSpan().StartLinePosition.Line + 1;
        mutants.Add(new GeneratedMutant(mutants.Count, _file, line, change, code, twin));
        return ParseExpression($"global::{typeof(Switches).FullName}.{nameof(Switches.IsOn)}({mutants.Count - 1})");
    }
}
