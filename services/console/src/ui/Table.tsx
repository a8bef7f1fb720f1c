import type { ComponentChildren } from 'preact';

export interface Column<Row> {
  title: string;
  cell: (row: Row) => ComponentChildren;
  /** Numbers and buttons stand at the right; the title of buttons is not shown. */
  kind?: 'number' | 'actions';
}

/** On narrow screens each row becomes a list of labeled values. */
export function Table<Row>({ rows, columns, id }: { rows: Row[]; columns: Column<Row>[]; id: (row: Row) => string | number | undefined }) {
  return (
    <table>
      <thead>
        <tr>
          {columns.map(({ title, kind }) => (
            <th class={kind} scope="col">
              <span class={kind === 'actions' ? 'unseen' : undefined}>{title}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={id(row)}>
            {columns.map(({ title, kind, cell }) => (
              <td class={kind} data-title={kind === 'actions' ? undefined : title}>
                <div>{cell(row)}</div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
