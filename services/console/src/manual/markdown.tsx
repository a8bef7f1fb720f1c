/** Draws a page of the manual as elements, because the console's policy allows no HTML from text. */
import { Lexer, type MarkedToken, type Token } from 'marked';
import { type ComponentChildren, h } from 'preact';
import { send } from '../api/client';
import { CopyButton } from '../ui/Copy';
import { pages, pictures } from './files';
import { anchor, target } from './links';

function draw(page: string, token: MarkedToken): ComponentChildren {
  const inside = ({ tokens = [] }: { tokens?: Token[] }) => tokens.map((child) => draw(page, child as MarkedToken));
  switch (token.type) {
    case 'heading':
      return h(`h${token.depth}`, { id: anchor(token.text) }, inside(token));
    case 'paragraph':
      return <p>{inside(token)}</p>;
    case 'strong':
    case 'em':
    case 'del':
    case 'blockquote':
      return h(token.type, null, inside(token));
    case 'list': {
      const items = token.items.map((item) => <li>{inside(item)}</li>);
      return token.ordered ? <ol start={token.start || 1}>{items}</ol> : <ul>{items}</ul>;
    }
    case 'codespan':
      return <code>{token.text}</code>;
    case 'code':
      if (token.lang === 'mermaid')
        return (
          <details>
            <summary>Diagram, as Mermaid text</summary>
            <pre>{token.text}</pre>
          </details>
        );
      return (
        <div class="copyable">
          <pre>{token.text}</pre>
          <CopyButton text={token.text} what="example" />
        </div>
      );
    case 'link': {
      const href = target(page, token.href);
      return href ? (
        <a href={href} target={/^(#|\/docs)/.test(href) ? undefined : '_blank'} rel="noreferrer">
          {inside(token)}
        </a>
      ) : (
        inside(token)
      );
    }
    case 'image': {
      const src = pictures.get(new URL(token.href, `file:///${page}`).pathname.slice(1));
      return src ? <img src={src} alt={token.text} /> : token.text;
    }
    case 'table':
      return (
        <table>
          <thead>
            <tr>
              {token.header.map((cell) => (
                <th scope="col">{inside(cell)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {token.rows.map((row) => (
              <tr>
                {row.map((cell, column) => (
                  <td data-title={token.header[column]?.text}>
                    <div>{inside(cell)}</div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
    case 'text':
      return token.tokens ? inside(token) : token.text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
    case 'escape':
      return token.text;
    default:
      return token.raw.startsWith('<!--') ? null : token.raw;
  }
}

/** Returns null if the manual has no such page. */
export async function loadPage(page: string): Promise<ComponentChildren[] | null> {
  const address = pages.find(({ name }) => name === page)?.address;
  if (!address) return null;
  return Lexer.lex(await (await send(address, {})).text()).map((token) => draw(page, token as MarkedToken));
}
