import type { Schema } from '../api/schema';
import { sentence } from '../format';
import { Icon } from '../ui/Icon';

export function Templates({ templates, link }: { templates: Schema<'OfferedTemplate'>[]; link: (name: string) => string }) {
  return (
    <div class="cards">
      {templates.map(({ name, description, models, needs }) => (
        <a class="card" href={link(name)}>
          <h3>
            <span class="tile">
              <Icon name={models ? 'chat' : 'template'} />
            </span>
            {name}
          </h3>
          <span class="muted">{sentence(description)}</span>
          {needs.length > 0 && <small class="muted">Needs {needs.join(', ')}</small>}
        </a>
      ))}
    </div>
  );
}
